import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type Access, accessOf } from "../../../../cli/health/askApi";
import { underTraffic } from "../../support/change";
import type { Settings } from "../../support/cluster";
import { localCluster } from "../../support/clusters";
import { waitFor } from "../../support/command";
import { keysInEtcd } from "../../support/hardening";
import { killedAt, type Moment } from "../../support/interrupted";
import { statusOf, wrong } from "../../support/status";
import { visit, whileVisited } from "../../support/visitors";

const cluster = localCluster("e2e-rotation", 231, {
    controlPlaneNodes: 3,
    workerNodes: 2,
    encryptionKeyVersion: 1,
    kubeconfigs: { reader: { role: "view" } },
});
const app = "http://172.31.231.101:31234";

describe("a rotation of all keys", function () {
    this.bail(true);
    let old: Access;
    let token: string;
    const withOldKubeconfig = (): Promise<string> => callApi({ cert: old.cert, key: old.key });
    const withOldToken = (): Promise<string> => callApi({ headers: { authorization: `Bearer ${token}` } });

    before(async () => {
        await cluster.isStarted();
        old = currentAccess();
        token = (await cluster.kubectl(["create", "token", "default", "--duration", "24h"])).trim();
        await cluster.kubectl(["create", "secret", "generic", "kept", "--from-literal", "word=kept"]);
        const serve = ["/bin/busybox", "sh", "-c", "echo hello >/tmp/index.html; exec busybox httpd -f -p 80 -h /tmp"];
        await cluster.kubectl([
            "create",
            "deployment",
            "app",
            "--image",
            await cluster.imageWithServer(),
            "--replicas",
            "2",
            "--",
            ...serve,
        ]);
        await cluster.kubectl(["create", "service", "nodeport", "app", "--tcp", "80", "--node-port", "31234"]);
        await cluster.kubectl(["rollout", "status", "deployment/app", "--timeout", "120s"]);
        await waitFor("the app", 60, () => visit(app));
    });
    after(() => cluster.stop());

    it("trusts the new keys", async () => {
        await phase({ rotation: { version: 2, phase: "trust" } }, ["create-replacement control-plane-1-settle", 8000]);

        assert.equal(currentAccess().ca.toString().match(/BEGIN/g)?.length, 2);
    });

    it("signs with the new keys, lists the older pods, and still accepts the old credentials", async () => {
        await phase({ rotation: { version: 2, phase: "sign" } }, ["create-replacement control-plane-2-settle", 4000]);

        assert.match(
            cluster.outputs.at(-2) ?? "",
            /those that call the Kubernetes API: default\/app-\S+, default\/app-[^,\s]+$/m,
        );
        await withOldKubeconfig();
        await withOldToken();
    });

    it("finishes, and rejects the old kubeconfig and token", async () => {
        await phase({ rotation: { version: 2, phase: "finish" }, encryptionKeyVersion: 2 }, ["rollout worker-1", 2000]);

        await assert.rejects(withOldKubeconfig(), /status 401/);
        await assert.rejects(withOldToken(), /status 401/);
        assert.deepEqual(await keysInEtcd(cluster), ["key2"]);
        assert.equal(
            await cluster.kubectl(["get", "secret", "kept", "--output", "jsonpath={.data.word}"]),
            btoa("kept"),
        );
        const configMaps = await cluster.kubectl(["get", "configmaps", "--all-namespaces", "--output", "json"]);
        assert.ok(!configMaps.includes(old.ca.toString().split("\n")[1] ?? ""), "a ConfigMap still has the old CA");
    });

    it("lets a new worker join, and is healthy", async () => {
        cluster.configure({ workerNodes: 3, rotation: undefined });
        await cluster.start().succeeds();

        assert.equal((await cluster.readyNodes()).length, 6);
        await waitFor("metrics of the new worker", 120, () => cluster.kubectl(["top", "node", "worker-3"]));
        const named = await cluster
            .cli(["pulumi", "stack", "output", "kubeconfigs", "--json", "--show-secrets"])
            .succeeds();
        const { server, ...reader } = accessOf((JSON.parse(named) as { reader: string }).reader);
        assert.match(await visit(`${server}/api/v1/namespaces/default/pods`, reader), /PodList/);
        assert.deepEqual(wrong(await statusOf(cluster)), []);
        await cluster.pulumi("preview", "--expect-no-changes").succeeds();
    });
});

/** Runs a phase whose first update is killed, while the API and the app are in use. */
async function phase(settings: Settings, moment: Moment): Promise<void> {
    cluster.configure(settings);
    const { failures } = await whileVisited(app, () =>
        underTraffic(cluster.api.keptAlive(), 5, async () => {
            await killedAt(cluster, moment);
            await cluster.start().succeeds();
        }),
    );
    assert.deepEqual(failures, []);
}

function currentAccess(): Access {
    return accessOf(readFileSync(join(cluster.folder, "kubeconfig"), "utf8"));
}

/** Verifies the server with the current CAs, so that only the credentials can be the reason for a failure. */
function callApi(credentials: Parameters<typeof visit>[1]): Promise<string> {
    const { server, ca } = currentAccess();
    return visit(`${server}/api`, { ca, ...credentials });
}
