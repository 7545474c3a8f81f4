import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { busyboxImage } from "../../../../base/addonSoftware";
import { project } from "../../support/cluster";
import { localCluster } from "../../support/clusters";
import { run, waitFor } from "../../support/command";
import { asks } from "../../support/workload";

const addons = { ingress: "traefik", storage: "local-path", localHttpPort: 28254, localHttpsPort: 29254 };
const own = { app: { role: "edit", namespaces: ["default"] } };
const kubeconfigs = { ...own, alice: { role: "view" }, shop: { role: "view", namespaces: ["shop"] } };
const cluster = localCluster("e2e-app", 254, { controlPlaneNodes: 1, workerNodes: 1, ...addons, kubeconfigs });
const url = "http://127.0.0.1:28254";

describe("the example app", () => {
    before(() => cluster.isStarted());
    after(() => cluster.stop());

    it("is deployed by one command, which prints a URL that works", async () => {
        assert.ok((await app()).endsWith(`Open ${url}\n`));

        assert.match(await waitFor("the page", 30, page), /visit <b>1<\/b>\. Your address is <b>[\d.]+<\/b>/);
    });

    it("has its own key in its state, but no SSH key and no administrator's credential", async () => {
        const keysIn = (text: string): Set<string> => new Set(text.match(/client-key-data: [\w+/=]+/g));
        const expected = keysIn(await kubeconfigOf("app"));
        assert.equal(expected.size, 1);

        for (const folder of ["app", "app/access"]) {
            const state = await run(
                "pulumi",
                ["stack", "export", "--show-secrets", "--stack", `${cluster.stack}-app`],
                {
                    environment: cluster.backendEnvironment(),
                    folder: join(project, "examples", folder),
                },
            );

            assert.deepEqual(keysIn(state), expected);
            assert.doesNotMatch(state, /PRIVATE KEY|loginKey|kubernetes-admin/);
        }
    });

    it("keeps its count when the pod is deleted", async () => {
        await cluster.kubectl(["delete", "pod", "--selector", "app=hello"]);
        await cluster.kubectl([
            "wait",
            "pod",
            "--selector",
            "app=hello",
            "--for",
            "condition=Ready",
            "--timeout",
            "2m",
        ]);

        assert.match(await waitFor("the page", 60, page), /visit <b>2</);
    });

    it("lets other pods reach only the app's port", async () => {
        const fields = "jsonpath={.items[0].metadata.name} {.items[0].status.podIP}";
        const [server = "", address = ""] = (
            await cluster.kubectl(["get", "pods", "--selector", "app=hello", "--output", fields])
        ).split(" ");
        await cluster.kubectl(["run", "client", "--image", busyboxImage, "--command", "--", "sleep", "3600"]);
        await cluster.kubectl(["wait", "pod/client", "--for", "condition=Ready", "--timeout", "2m"]);
        await succeedsIn(server, "httpd -p 8081 -h /site");

        assert.equal(await succeedsIn(server, asks("127.0.0.1 8081")), true);
        assert.equal(await succeedsIn("client", asks(`${address} 8080`)), true);
        assert.equal(await succeedsIn("client", asks(`${address} 8081`)), false);
    });

    it("denies a revoked kubeconfig, also after its name is added again", async () => {
        const [alice, shop] = [await kubeconfigOf("alice"), await kubeconfigOf("shop")];
        await listPods(alice, "--all-namespaces");
        await listPods(shop);
        await assert.rejects(listPods(shop, "--namespace", "default"), /Forbidden/);

        cluster.configure({ kubeconfigs: own, adminOutputs: false });
        await cluster.start().succeeds();

        await assert.rejects(listPods(alice), /Forbidden/);
        await assert.rejects(listPods(shop), /Forbidden/);

        cluster.configure({ kubeconfigs });
        await cluster.start().succeeds();

        await listPods(await kubeconfigOf("alice"));
        await assert.rejects(listPods(alice), /Forbidden/);
        await assert.rejects(listPods(shop), /Forbidden/);
    });

    it("keeps `status` working without the administrator's outputs", async () => {
        const outputs = await cluster.cli(["pulumi", "stack", "output", "--json", "--show-secrets"]).succeeds();
        const { code, output } = await cluster.status();

        assert.doesNotMatch(outputs, /PRIVATE KEY|kubernetes-admin/);
        assert.equal(code, 0, output);
    });

    it("changes nothing in a second update of its two stacks", async () => {
        assert.equal((await app()).match(/Resources:\s+\d+ unchanged/g)?.length, 2);
    });

    it("is removed again", async () => {
        await app("destroy");

        assert.equal(await cluster.kubectl(["get", "deployments,ingresses", "--output", "name"]), "");
        await waitFor("the route to be gone", 30, async () => (await fetch(url)).status === 404 || undefined);
    });
});

function app(...args: string[]): Promise<string> {
    return run("npm", ["run", "app", ...args], { environment: cluster.environment(), folder: project });
}

async function kubeconfigOf(name: string): Promise<string> {
    const text = await cluster.cli(["pulumi", "stack", "output", "kubeconfigs", "--json", "--show-secrets"]).succeeds();
    return (JSON.parse(text) as Record<string, string>)[name] ?? assert.fail(`there is no kubeconfig ${name}`);
}

function listPods(kubeconfig: string, ...flags: string[]): Promise<string> {
    const file = join(cluster.folder, "named-kubeconfig");
    writeFileSync(file, kubeconfig, { mode: 0o600 });
    // The last --kubeconfig wins.
    return cluster.kubectl(["--kubeconfig", file, "get", "pods", ...flags]);
}

async function page(): Promise<string | undefined> {
    const answer = await fetch(url, { signal: AbortSignal.timeout(5000) });
    return answer.ok ? answer.text() : undefined;
}

function succeedsIn(pod: string, script: string): Promise<boolean> {
    return cluster.kubectl(["exec", pod, "--", "sh", "-c", script]).then(
        () => true,
        () => false,
    );
}
