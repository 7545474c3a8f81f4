import assert from "node:assert/strict";
import { type FakeNode, fakeNode, type Run } from "../../support/fakeNode";
import { programScript } from "../../support/programScripts";

const gate = programScript("gate");
const values = {
    NODE: "the cluster",
    KUBECONFIG_TEXT: "the kubeconfig",
    KUBERNETES_VERSION: "1.37.1",
    CONTAINERD_VERSION: "2.3.9",
    ETCD_MINIMUM: "3.6.11",
};
const allReady = "control-plane-1 Ready control-plane 5d v1.36.4\nworker-1 Ready,SchedulingDisabled <none> 5d v1.36.4";

describe("gate.sh", () => {
    let node: FakeNode;

    beforeEach(() => {
        node = fakeNode();
    });

    it("lets a healthy cluster be upgraded", () => {
        const run = gateOf({});

        assert.equal(run.stderr, "");
        assert.equal(run.stdout, "the cluster: checking that the cluster can be upgraded to Kubernetes 1.37.1\n");
    });

    it("sets a timeout on each etcdctl call, whose connection may be lost, and on no other kubectl call", () => {
        node.stub("timeout", 'shift 2; exec "$@"');

        assert.equal(gateOf({}).status, 0);

        const limits = node.calls("timeout").map((line) => `${line.split(" ")[2]} ${line.includes(" exec ")}`);
        assert.deepEqual([...new Set(limits)].sort(), ["0 false", "20 true"]);
    });

    it("checks the members of external etcd directly", () => {
        const external = programScript("gate", "etcdctl");
        const client = { ETCD_CA: "CA", ETCD_CERTIFICATE: "PEM", ETCD_KEY: "KEY" };
        const check = (etcd: string): Run => {
            node.stub("etcdctl", { "endpoint status": `echo 'https://10.0.0.21:2379, 8e9e, ${etcd}, 25 MB, true'` });
            return node.run(external, { ...values, ...client, ETCD_ENDPOINTS: ["https://10.0.0.21:2379"] }, "update");
        };
        node.stub("kubectl", { kubeletVersion: "echo v1.36.4", "get nodes": `echo '${allReady}'` });

        const [current, outdated] = [check("3.6.11"), check("3.6.9")];

        assert.deepEqual([current.status, current.stderr], [0, ""]);
        assert.match(outdated.stderr, /seen: {4}an etcd member runs 3\.6\.9, /);
    });

    const refused = [
        {
            title: "a node would skip a minor",
            cluster: { kubelets: "v1.36.4\\nv1.35.5\\n" },
            seen: /seen: {4}a node runs Kubernetes 1\.35, which cannot be upgraded directly to 1\.37\.1\n/,
        },
        {
            title: "a node is not Ready",
            cluster: { nodes: `${allReady}\nworker-2 NotReady <none> 5d v1.36.4\nworker-3 Unknown <none> 5d v1.36.4` },
            seen: /seen: {4}not all nodes are Ready: worker-2 NotReady\nworker-3 Unknown\n/,
        },
        {
            title: "the nodes cannot be listed",
            cluster: { nodesExit: 1 },
            seen: /seen: {4}not all nodes are Ready: /,
        },
        {
            title: "a member of etcd is not healthy",
            cluster: { health: "echo 'https://10.0.0.12:2379 is unhealthy'; exit 1" },
            seen: /seen: {4}etcd is not healthy: https:\/\/10\.0\.0\.12:2379 is unhealthy\n/,
        },
        {
            title: "an etcd member does not respond",
            cluster: { health: "echo 'https://10.0.0.11:2379 is healthy: committed'; exit 1" },
            seen: /seen: {4}etcd is not healthy: not all members have answered in time\n/,
        },
        {
            title: "a member of etcd is too old",
            cluster: { etcd: ["3.6.11", "3.6.9"] },
            seen: /seen: {4}an etcd member runs 3\.6\.9, but the upgrade to Kubernetes 1\.37\.1 requires at least etcd 3\.6\.11\n/,
        },
    ];

    refused.forEach(({ title, cluster, seen }) => {
        it(`refuses when ${title}`, () => {
            const run = gateOf(cluster);

            assert.equal(run.status, 97);
            assert.match(run.stderr, seen);
        });
    });

    it("accepts any etcd that is new enough, comparing versions numerically", () => {
        assert.equal(gateOf({ etcd: ["3.6.11", "3.7.0", "3.10.0"] }).status, 0);
    });

    it("checks nothing if the cluster already has the version and only the connection has changed", () => {
        const run = gateOf({ kubelets: "v1.37.1\\nv1.37.1\\n", nodes: "worker-1 NotReady <none> 5d v1.37.1" });

        assert.deepEqual([run.status, run.stdout, run.stderr], [0, "", ""]);
    });

    it("runs the checks if any node has a different version", () => {
        const run = gateOf({ kubelets: "v1.37.1\\nv1.36.4\\n", nodes: "worker-1 NotReady <none> 5d v1.37.1" });

        assert.match(run.stderr, /seen: {4}not all nodes are Ready: worker-1 NotReady\n/);
    });

    it("runs the checks if only containerd changes", () => {
        const run = gateOf({
            kubelets: "v1.37.1\\n",
            containerd: "2.3.7",
            nodes: "worker-1 NotReady <none> 5d v1.37.1",
        });

        assert.match(run.stderr, /not all nodes are Ready/);
    });

    const begun = [
        {
            title: "a kubelet is newer",
            cluster: { nodeKubelets: ["control-plane-1 v1.38.2", "worker-1 v1.37.1"] },
            seen: "the kubelet of control-plane-1 runs 1.38.2, newer than 1.37.1",
        },
        {
            title: "a kubelet has a newer, two-digit patch version",
            cluster: { nodeKubelets: ["control-plane-1 v1.37.1", "worker-1 v1.37.10"] },
            seen: "the kubelet of worker-1 runs 1.37.10, newer than 1.37.1",
        },
        {
            title: "an API server is newer, but its kubelet is not",
            cluster: {
                nodeKubelets: ["control-plane-1 v1.37.1"],
                apiServers: [
                    "True the API server of control-plane-1 registry.k8s.io/kube-apiserver:v1.38.2",
                    "True the API server of control-plane-2 registry.k8s.io/kube-apiserver:v1.37.1",
                ],
            },
            seen: "the API server of control-plane-1 runs 1.38.2, newer than 1.37.1",
        },
    ];

    begun.forEach(({ title, cluster, seen }) => {
        it(`refuses to roll back a started upgrade: ${title}`, () => {
            const run = gateOf({ kubelets: "v1.37.1\\n", ...cluster });

            const newer = /runs (\S+),/.exec(seen)?.[1] ?? "";
            assert.equal(run.status, 97);
            assert.ok(run.stderr.includes(`  seen:    ${seen}\n`), run.stderr);
            assert.ok(run.stderr.includes(`  repair:  set kubernetesVersion to ${newer}, and run`), run.stderr);
        });
    });

    for (const [running, wanted, status] of [
        ["1.37.1", "1.38.0-rc.0", 0],
        ["1.38.0-rc.0", "1.38.0-rc.0", 0],
        ["1.38.0-rc.0", "1.38.0", 0],
        ["1.38.0", "1.38.0-rc.0", 97],
        ["1.38.0-rc.0", "1.37.1", 97],
    ] as const) {
        it(`${status === 0 ? "accepts" : "refuses"} ${wanted} on a cluster that runs ${running}`, () => {
            const cluster = {
                kubelets: `v${running}\\n`,
                nodeKubelets: [`control-plane-1 v${running}`],
                apiServers: [`True the API server of control-plane-1 registry.k8s.io/kube-apiserver:v${running}`],
            };

            const run = gateOf(cluster, wanted);

            assert.equal(run.status, status, run.stderr);
            assert.equal(run.stderr.includes(`set kubernetesVersion to ${running},`), status !== 0);
        });
    }

    it("ignores API servers that are not Ready", () => {
        const silent = "False the API server of control-plane-1 registry.k8s.io/kube-apiserver:v1.38.2";

        assert.equal(gateOf({ apiServers: [silent] }).status, 0);
    });

    it("waits until the kubelets of a restored cluster have reported their version", () => {
        const node = "the kubelet of control-plane-1";
        const run = gateOf({
            kubeletsSay: `[[ $(grep -c 'the kubelet of' "$LOG/calls") -lt 2 ]] && echo ${node} v1.38.2 || echo ${node} v1.37.1`,
        });

        assert.equal(run.status, 0, run.stderr);
    });

    it("reports the error if the running versions cannot be read", () => {
        const run = gateOf({ kubeletsSay: "echo on fire >&2; exit 1" });

        assert.match(run.stderr, /seen: {4}could not read the running versions: on fire\n/);
    });

    interface FakeCluster {
        /** Nodes with the versions of their kubelets. */
        readonly nodeKubelets?: readonly string[];
        /** Bash code that answers the query for the kubelet versions. */
        readonly kubeletsSay?: string;
        /** For each API server pod: whether it is Ready, its node, and its image. */
        readonly apiServers?: readonly string[];
        /** Kubelet versions, one on each line, as a printf format. */
        readonly kubelets?: string;
        readonly containerd?: string;
        readonly nodes?: string;
        readonly nodesExit?: number;
        readonly health?: string;
        readonly etcd?: readonly string[];
    }

    function gateOf(
        {
            nodeKubelets = [],
            kubeletsSay = nodeKubelets.map((each) => `echo the kubelet of ${each}`).join("; "),
            apiServers = [],
            kubelets = "v1.36.4\\n",
            containerd = "2.3.9",
            nodes = allReady,
            nodesExit = 0,
            health = "",
            etcd = ["3.6.11"],
        }: FakeCluster,
        version = values.KUBERNETES_VERSION,
    ): Run {
        const status = etcd.map(
            (version, index) => `https://10.0.0.1${String(index)}:2379, 8e9e, ${version}, 25 MB, true`,
        );
        node.stub("kubectl", {
            "the kubelet of": kubeletsSay,
            "component=kube-apiserver": apiServers.map((each) => `echo ${each}`).join("; "),
            containerRuntimeVersion: `echo containerd://${containerd}`,
            kubeletVersion: `printf '${kubelets}'`,
            "get nodes": `echo '${nodes}'; exit ${String(nodesExit)}`,
            "get pods": "echo etcd-control-plane-1",
            "endpoint health": health,
            "endpoint status": `echo '${status.join("\n")}'`,
        });
        return node.run(gate, { ...values, KUBERNETES_VERSION: version }, "update");
    }
});
