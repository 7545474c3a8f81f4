import assert from "node:assert/strict";
import { cpSync, rmSync } from "node:fs";
import { join } from "node:path";
import { defaultKubernetes } from "../../../../base/kubernetes";
import { firstRelease, previousRelease, programOf } from "../../../support/earlierRelease";
import { keyPair } from "../../../support/keyPair";
import { isSettled } from "../../support/change";
import { project } from "../../support/cluster";
import { controlPlanes } from "../../support/clusters";
import { run, waitFor } from "../../support/command";
import { HostsCluster } from "../../support/hostsCluster";
import { dataOf, write } from "../../support/restores";

const from = "1.36.4";
const nodes = [...controlPlanes, "worker-1"];

describe("a cluster with data, when its operator makes mistakes,", () => {
    const site = new HostsCluster("e2e-mistakes", 217, ["load-balancer", ...nodes]);
    const { cluster } = site;
    const npm = (...args: string[]): Promise<string> =>
        run("npm", args, { folder: project, environment: cluster.environment() });
    const uidOf = (node: string): Promise<string> =>
        cluster.kubectl(["get", "node", node, "--output", "jsonpath={.metadata.uid}"]);
    const copyState = (source: string, target: string): void => {
        rmSync(join(cluster.folder, target), { recursive: true, force: true });
        cpSync(join(cluster.folder, source), join(cluster.folder, target), { recursive: true });
    };

    before(async () => {
        await site.start({ controlPlaneNodes: 3, workerNodes: 1, kubernetesVersion: from });
        await cluster.isStarted();
        await write(cluster, "orders");
        copyState("backend", "outdated");
    });

    afterEach(async () => {
        assert.deepEqual(await waitFor("the API to answer", 60, () => dataOf(cluster.api)), ["orders"]);
    });

    after(() => site.stop());

    it("survives npm stop --dry-run", async () => {
        await assert.rejects(npm("stop", "--dry-run"), /npm stop -- --dry-run/);
        assert.match(await npm("stop", "--", "--dry-run"), /\d+ to delete/);
    });

    for (const commit of [firstRelease, previousRelease]) {
        it(`is refused by a checkout of ${commit}`, async function () {
            const earlier = programOf(commit, this);

            await assert.rejects(cluster.upWith(earlier), /is not readable by this version of the program/);
            rmSync(earlier, { recursive: true });
        });
    }

    it("records machine identities and deletion protection without a step on any node", async () => {
        setImage(nodes, "debian-12");
        cluster.configure({ deletionProtection: true });

        const update = cluster.start();
        await update.succeeds();

        assert.deepEqual(update.events.work(), ["update e2e-mistakes-state-record"]);
    });

    it("survives pulumi destroy", async () => {
        await assert.rejects(npm("run", "pulumi", "--", "destroy", "--yes", "--skip-preview"), /protected/);
        await isSettled(cluster);
    });

    it("survives an update and a destroy with an outdated state", async () => {
        copyState("backend", "current");
        copyState("outdated", "backend");

        assert.match(
            await cluster.start().fails(),
            /this Pulumi state is outdated: its serial .* is 1, but the cluster has recorded serial 2/,
        );
        await assert.rejects(npm("stop"), /this is an outdated copy of the state/);

        copyState("current", "backend");
    });

    it("does not record an upgrade with --target", async () => {
        cluster.configure({ kubernetesVersion: defaultKubernetes });
        await cluster.pulumi("up", "--target", "**::e2e-mistakes-data").succeeds();

        cluster.configure({ kubernetesVersion: from });
        await isSettled(cluster);
    });

    it("keeps a node whose host key was rotated", async () => {
        const [uid, key] = [await uidOf("worker-1"), keyPair()];
        const file = "/etc/ssh/ssh_host_ed25519_key";
        await cluster.onMachine("worker-1", `echo '${key.private}' >${file}; rm -f ${file}.pub; systemctl restart ssh`);
        site.edit("worker-1", { hostKey: key.public });

        await cluster.start().succeeds();

        assert.equal(await uidOf("worker-1"), uid);
        await isSettled(cluster);
    });

    it("refuses a new image for all control planes, and accepts it for one", async () => {
        setImage(controlPlanes, "debian-13");
        assert.match(await cluster.pulumi("preview").fails(), /3 of 3 etcd members would lose their disks/);
        setImage(controlPlanes.slice(1), "debian-12");
        await site.rebuild("control-plane-1");

        await cluster.start().succeeds();

        assert.deepEqual(await cluster.readyNodes(), nodes);
        assert.equal((await cluster.etcdMembers()).length, 3);
    });

    it("replaces a node with a local volume only when that is confirmed", async () => {
        const uid = await uidOf("worker-1");
        await cluster.kubectl(["apply", "--filename", "-"], localVolume());
        await cluster.kubectl(["wait", "pvc/files", "--for=jsonpath={.status.phase}=Bound", "--timeout=120s"]);
        const announced = /worker-1 holds the local volumes of default\/files/;
        cluster.configure({ replace: ["worker-1"] });

        assert.match(await cluster.start().fails(), announced);
        assert.equal(await uidOf("worker-1"), uid);

        cluster.configure({ confirmDeletion: ["worker-1"] });
        assert.match((await cluster.review()).advice.join("\n"), announced);
        await cluster.start().succeeds();
        assert.notEqual(await uidOf("worker-1"), uid);
    });

    it("still lets a dead machine be removed", async () => {
        await run("docker", ["kill", cluster.container("worker-1")]);
        const confirmDeletion = ["worker-1", "worker-1", "worker"];
        cluster.configure({ replace: [], withoutNodes: ["worker-1"], confirmDeletion });

        await cluster.start().succeeds();

        await assert.rejects(uidOf("worker-1"), /NotFound/);
    });

    function setImage(names: readonly string[], identity: string): void {
        for (const name of names) {
            site.edit(name, { identity });
        }
    }
});

function localVolume(): unknown {
    const [common, size] = [{ accessModes: ["ReadWriteOnce"], storageClassName: "local" }, { storage: "1Gi" }];
    const onWorker = { matchExpressions: [{ key: "kubernetes.io/hostname", operator: "In", values: ["worker-1"] }] };
    const place = { hostPath: { path: "/var/files" }, nodeAffinity: { required: { nodeSelectorTerms: [onWorker] } } };
    const items = [
        { kind: "PersistentVolume", spec: { ...common, ...place, capacity: size } },
        { kind: "PersistentVolumeClaim", spec: { ...common, resources: { requests: size } } },
    ];
    return {
        apiVersion: "v1",
        kind: "List",
        items: items.map((item) => ({ apiVersion: "v1", metadata: { name: "files" }, ...item })),
    };
}
