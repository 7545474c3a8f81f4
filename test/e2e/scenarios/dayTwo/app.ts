import assert from "node:assert/strict";
import { busyboxImage } from "../../../../base/addonSoftware";
import { project } from "../../support/cluster";
import { localCluster } from "../../support/clusters";
import { run, waitFor } from "../../support/command";
import { asks } from "../../support/workload";

const addons = { ingress: "traefik", storage: "local-path", localHttpPort: 28254, localHttpsPort: 29254 };
const cluster = localCluster("e2e-app", 254, { controlPlaneNodes: 1, workerNodes: 1, ...addons });
const url = "http://127.0.0.1:28254";

describe("the example app", () => {
    before(() => cluster.isStarted());
    after(() => cluster.stop());

    it("is deployed by one command, which prints a URL that works", async () => {
        assert.ok((await app()).endsWith(`Open ${url}\n`));

        assert.match(await waitFor("the page", 30, page), /visit <b>1<\/b>\. Your address is <b>[\d.]+<\/b>/);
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

    it("changes nothing in a second update", async () => {
        assert.match(await app(), /Resources:\s+\d+ unchanged/);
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
