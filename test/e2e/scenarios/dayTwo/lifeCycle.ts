import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { defaultKubernetes } from "../../../../base/kubernetes";
import { lastRelease, programOf } from "../../../support/earlierRelease";
import { rewordedProgram } from "../../../support/rewordedProgram";
import { isSettled, underTraffic } from "../../support/change";
import { controlPlanes } from "../../support/clusters";
import { lines } from "../../support/command";
import { survivesCrashOf } from "../../support/deadControlPlane";
import { hardeningHolds } from "../../support/hardening";
import { isClear } from "../../support/hostSettings";
import { HostsCluster } from "../../support/hostsCluster";
import { controlPlanesAre } from "../../support/nodes";
import { dataOf, restore, write } from "../../support/restores";

const from = "1.36.4";
const to = defaultKubernetes;
const nodes = [...controlPlanes, "worker-1"];
const machines = ["load-balancer", ...nodes];

const site = new HostsCluster("e2e-life", 241, machines);
const { cluster } = site;

describe("the life cycle of a hardened cluster with three control planes and a worker on platform hosts", function () {
    this.bail(true);
    let earlier = "";
    let backup: string;

    before(async function () {
        earlier = programOf(lastRelease, this);
        await site.start({ controlPlaneNodes: 3, workerNodes: 1, hardened: true, kubernetesVersion: from });
    });

    after(async () => {
        await site.stop();
        rmSync(earlier, { recursive: true, force: true });
    });

    it("is created with the last release", async () => {
        await cluster.upWith(earlier);

        await write(cluster, "before");
        assert.deepEqual(await cluster.readyNodes(), nodes);
        await cluster.kubectl(["wait", "pods", "--all", "--all-namespaces", "--for=condition=Ready", "--timeout=300s"]);
    });

    it("is updated to this release without a cordon or a restart, or an upgrade although no version is set", async () => {
        const podsBefore = await pods();
        const began = await resourceVersion();
        cluster.configure({ kubernetesVersion: undefined, deletionProtection: true });

        await cluster.start().succeeds();

        assert.deepEqual(await cordonedSince(began), []);
        assert.deepEqual(await pods(), podsBefore);
        await kubeletsHave(from);
        assert.deepEqual(await cluster.predictedSteps(), []);
    });

    it("would rerun no step on a node in a release that rewords every script", async () => {
        const next = rewordedProgram();

        const steps = await cluster.predictedSteps(next).finally(() => {
            rmSync(next, { recursive: true });
        });

        // Only steps that store a delete script are left.
        assert.ok(steps.includes("update control-plane-1-admit"), steps.join("\n"));
        assert.deepEqual(
            steps.filter((step) => !/^update (machines-.*|.*-admit|.*-state-record)$|-worker-scripts$/.test(step)),
            [],
        );
    });

    it("would show even a brief cordon", async () => {
        const began = await resourceVersion();

        await cluster.kubectl(["cordon", "worker-1"]);
        await cluster.kubectl(["uncordon", "worker-1"]);

        assert.deepEqual(await cordonedSince(began), ["worker-1"]);
    });

    it("is drained and upgraded, including its worker, while the API stays available", async () => {
        const evictable = (): Promise<string[]> => pods("--selector=k8s-app=pulumi-kubeadm-metrics-server");
        const uidOf = ([pod = ""]: readonly string[]): string => pod.split(" ")[1] ?? assert.fail("no such pod");
        const [uidBefore, serialBefore] = [uidOf(await evictable()), await serial()];
        cluster.configure({ kubernetesVersion: to });

        await underTraffic(cluster.api, 5, () => cluster.start().succeeds());

        await kubeletsHave(to);
        assert.deepEqual(await list("{.metadata.name}{.spec.unschedulable}", "nodes"), nodes);
        assert.notEqual(uidOf(await evictable()), uidBefore);
        assert.equal(await serial(), serialBefore + 1);
    });

    it("keeps its API while a control plane is dead, which rejoins by itself", () =>
        survivesCrashOf(cluster, "control-plane-1"));

    it("is backed up, and not restored while it runs", async () => {
        backup = await cluster.backup();
        await write(cluster, "after");
        cluster.configure({ restoreFrom: backup });

        assert.match(await cluster.start().fails(), /deletionProtection: the cluster e2e-life is running/);
    });

    it("loses all control planes, and is restored with the same kubeconfig", async () => {
        const { api } = cluster;
        await Promise.all(controlPlanes.map((name) => site.reinstall(name)));

        await restore(cluster, backup);

        assert.deepEqual(await dataOf(api), ["before"]);
        await controlPlanesAre(cluster, [1, 2, 3]);
        await isSettled(cluster);
    });

    it("runs a new pod on its worker, which resolves a Service's name", async () => {
        const script =
            "until /bin/busybox nslookup kubernetes.default.svc.cluster.local; do /bin/busybox sleep 1; done";
        const flags = ["--restart=Never", "--image", await cluster.imageWithShell(), "--command"];

        await cluster.kubectl(["run", "lookup", ...flags, "--", "/bin/busybox", "sh", "-c", script]);

        await cluster.kubectl(["wait", "pod/lookup", "--for=jsonpath={.status.phase}=Succeeded", "--timeout=300s"]);
        assert.deepEqual(await list("{.spec.nodeName}", "pods", "--selector=run=lookup"), ["worker-1"]);
    });

    it("encrypts Secrets, audits who created them, and refuses privileged pods", () => hardeningHolds(cluster));

    it("is destroyed only after its protection is turned off", async () => {
        await assert.rejects(cluster.stop(), /deletionProtection/);
        cluster.configure({ deletionProtection: false });
        await cluster.start().succeeds();

        await cluster.stop();

        for (const machine of machines) {
            await isClear({ on: (_, script) => cluster.onMachine(machine, script) }, 0);
        }
    });
});

/** One line of `fields` for each object. */
async function list(fields: string, ...what: string[]): Promise<string[]> {
    const output = `jsonpath={range .items[*]}${fields}{"\\n"}{end}`;
    return lines(await cluster.kubectl(["get", ...what, "--all-namespaces", "--output", output]));
}

/** The name, UID and restart counts of each pod. */
function pods(...flags: string[]): Promise<string[]> {
    return list("{.metadata.name} {.metadata.uid} {.status.containerStatuses[*].restartCount}", "pods", ...flags);
}

async function kubeletsHave(version: string): Promise<void> {
    assert.deepEqual(
        await list("{.metadata.name} {.status.nodeInfo.kubeletVersion}", "nodes"),
        nodes.map((name) => `${name} v${version}`),
    );
}

/** The serial of the state, as the cluster has recorded it. */
async function serial(): Promise<number> {
    const [text = ""] = await list(
        "{.data.serial}",
        "configmaps",
        "--field-selector=metadata.name=pulumi-kubeadm-state",
    );
    assert.match(text, /^\d+$/);
    return Number(text);
}

async function resourceVersion(): Promise<string> {
    // A NodeList.
    const { metadata } = JSON.parse(await cluster.api.get("/api/v1/nodes")) as {
        metadata: { resourceVersion: string };
    };
    return metadata.resourceVersion;
}

/** A line of a watch of Nodes. */
interface NodeEvent {
    readonly type: string;
    readonly object: { readonly metadata: { readonly name: string }; readonly spec: { readonly unschedulable?: true } };
}

/** The nodes that were unschedulable at any time after a resource version. A watch replays every change since then. */
async function cordonedSince(version: string): Promise<string[]> {
    const path = `/api/v1/nodes?watch=true&resourceVersion=${version}&timeoutSeconds=2`;
    const text = await cluster.kubectl(["get", "--raw", path]);
    const events = lines(text)
        .filter(Boolean)
        .map((line) => JSON.parse(line) as NodeEvent);
    // An API server that has restarted no longer has the changes.
    assert.ok(!events.some(({ type }) => type === "ERROR"), text);
    return [...new Set(events.flatMap(({ object }) => (object.spec.unschedulable ? [object.metadata.name] : [])))];
}
