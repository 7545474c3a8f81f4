import assert from "node:assert/strict";
import { type FakeNode, fakeNode, type Run } from "../../support/fakeNode";
import { programScript } from "../../support/programScripts";

const script = programScript("settle-dns");
const values = { NODE: "the cluster", NODE_DNS: "spec: {patched: true}", KUBECONFIG_TEXT: "the kubeconfig" };

describe("settle-dns.sh", () => {
    let node: FakeNode;

    beforeEach(() => {
        node = fakeNode();
    });

    describe("per-node DNS", () => {
        const made = "kubectl --kubeconfig FILE --request-timeout 30s apply --server-side";
        const removed =
            "kubectl --kubeconfig FILE --request-timeout 30s --namespace kube-system delete daemonset node-dns";

        it("builds a DaemonSet from the pod template of kubeadm's Deployment", () => {
            const run = settleDns({});

            assert.equal(run.status, 0, run.stderr);
            assert.match(run.stdout, /^the cluster: deploying CoreDNS to each node\n/);
            const [local = ""] = node.calls("kubectl").filter((line) => line.includes("patch --local"));
            assert.ok(local.endsWith(`--patch ${values.NODE_DNS} --output json`), local);
            const sent = node
                .inputs()
                .split("\n")
                .filter((line) => line.startsWith("{"));
            assert.deepEqual(
                sent.map((line) => JSON.parse(line) as unknown),
                [
                    {
                        apiVersion: "apps/v1",
                        kind: "DaemonSet",
                        metadata: { name: "node-dns", namespace: "kube-system" },
                        spec: { template: { spec: { containers: [{ image: "an image" }] } } },
                    },
                    { patched: "locally" },
                ],
            );
            assert.equal(node.calls(made).length, 1);
            assert.equal(node.calls(removed).length, 0);
        });

        it("makes the Service prefer the node's own pod, a setting that kubeadm removes", () => {
            settleDns({});

            assert.deepEqual(patchesOfService(), [
                'patch service/kube-dns --patch {"spec": {"trafficDistribution": "PreferSameNode"}}',
            ]);
        });

        it("works without the kube-dns Service", () => {
            const run = settleDns({ service: "" });

            assert.equal(run.status, 0, run.stderr);
            assert.equal(node.calls(made).length, 1);
            assert.deepEqual(patchesOfService(), []);
        });

        [
            { title: "the cluster has one node", patch: "" },
            { title: "there is no Deployment", deployment: "" },
            { title: "the Deployment has no pods", deployment: '0 {"spec": {}}' },
        ].forEach(({ title, ...cluster }) => {
            it(`deletes the DaemonSet if ${title}`, () => {
                const run = settleDns(cluster);

                assert.equal(run.status, 0, run.stderr);
                assert.equal(node.calls(removed).length, 1);
                assert.equal(node.calls(made).length, 0);
                assert.equal(run.stdout, "the cluster: waiting for CoreDNS to be ready\n");
            });
        });

        ["1 ", "25% ", " 50%"].forEach((numbers) => {
            it(`deletes the DaemonSet if a PodDisruptionBudget of "${numbers}" would allow no eviction with it`, () => {
                const selector = '{"matchLabels":{"k8s-app":"kube-dns"}}';
                const run = settleDns({ budgets: ["other {} 1 ", `own ${selector}  1`, `dns ${selector} ${numbers}`] });

                assert.equal(run.status, 0, run.stderr);
                assert.match(
                    run.stdout,
                    /skipping the node-dns DaemonSet \(one CoreDNS pod per node\), because its pods would make the PodDisruptionBudget dns block/,
                );
                assert.equal(node.calls(removed).length, 1);
                assert.equal(node.calls(made).length, 0);
            });
        });

        it("creates the DaemonSet if budgets have an absolute minAvailable or select other pods", () => {
            settleDns({ budgets: ['own {"matchLabels":{"k8s-app":"kube-dns"}}  1', 'x {"matchLabels":{"a":"b"}} 1 '] });

            assert.equal(node.calls(made).length, 1);
        });
    });

    it("succeeds when one CoreDNS pod is ready, even if another is still waiting for a node", () => {
        const run = settleDns({ dns: ["False coredns-a on : 0/1 nodes are available", "True coredns-b on one: "] });

        assert.equal(run.status, 0, run.stderr);
        assert.match(run.stdout, /the cluster: waiting for CoreDNS to be ready\n$/);
    });

    it("waits for a pod that is starting", () => {
        node.stub("kubectl", {
            "get nodes": "echo True",
            "kube-dns":
                '[[ $(grep -c kube-dns "$LOG/calls") -gt 1 ]] && echo True coredns-a on one: || echo False coredns-a on one:',
        });

        assert.equal(node.run(script, values).status, 0);
    });

    it("fails with the status of the pods and of their broken dependencies", () => {
        const run = settleDns({
            dns: ["False coredns-a on one: CrashLoopBackOff back-off 40s"],
            others: ["True kube-proxy-a on two: ", "False kube-proxy-b on one: CrashLoopBackOff back-off 5m0s"],
        });

        assert.equal(run.status, 97);
        assert.match(
            run.stderr,
            /seen: {4}no pod of CoreDNS is ready after 300 s: False coredns-a on one: CrashLoopBackOff back-off 40s\n/,
        );
        assert.match(run.stderr, /cause: {3}kube-proxy-b on one: CrashLoopBackOff back-off 5m0s\n/);
    });

    it("blames CoreDNS when all its dependencies are ready", () => {
        const run = settleDns({ dns: ["False coredns-a on one: "], others: ["True kube-proxy-a on one: "] });

        assert.match(run.stderr, /cause: {3}CoreDNS itself does not start, or does not reach the API server\n/);
    });

    it("reports unschedulable pods without failing the update", () => {
        const run = settleDns({
            dns: ["False coredns-a on : 0/1 nodes are available: 1 node(s) had untolerated taint"],
        });

        assert.equal(run.status, 0, run.stderr);
        assert.match(
            run.stdout,
            /DNS is unavailable, because the CoreDNS pods cannot be scheduled: False coredns-a on : 0\/1 nodes are/,
        );
    });

    it("fails when the scheduler has not processed the pods", () => {
        const run = settleDns({ dns: [" coredns-a on : "] });

        assert.equal(run.status, 97);
        assert.match(run.stderr, /cause: {3}no scheduler has processed the CoreDNS pods\n/);
    });

    it("does not wait when the user has yet to install a network plugin", () => {
        const run = settleDns({ ready: "False False", dns: ["False coredns-a on : "] });

        assert.equal(run.status, 0, run.stderr);
        assert.deepEqual(
            node.calls("kubectl").filter((line) => line.includes("get pods")),
            [],
        );
    });

    it("does not wait when there is no CoreDNS", () => {
        assert.equal(settleDns({ dns: [] }).status, 0);
    });

    /** Runs settle-dns.sh against a stubbed cluster with these nodes, CoreDNS pods and supporting pods. */
    function settleDns(cluster: SeenCluster): Run {
        const { ready = "True Unknown", dns = ["True coredns-a on one: "], others = [], budgets = [] } = cluster;
        const { deployment = '2 {"spec": {"containers": [{"image": "an image"}]}}', service = "service/kube-dns" } =
            cluster;
        const files = { dns, others, budgets, deployment: [deployment], service: [service] };
        const say = (name: keyof typeof files): string => `cat '${node.path(`/opt/${name}`)}'`;
        Object.entries(files).forEach(([name, lines]) => {
            node.write(`/opt/${name}`, lines.map((line) => (line === "" ? "" : `${line}\n`)).join(""));
        });
        node.stub("kubectl", {
            "get nodes": `echo ${ready}`,
            "get deployment coredns": say("deployment"),
            "get service kube-dns": say("service"),
            "get poddisruptionbudgets": say("budgets"),
            "patch --local": `echo '{"patched": "locally"}'`,
            "k8s-app in (kube-dns)": say("dns"),
            "kube-proxy, flannel": say("others"),
        });
        return node.run(script, { ...values, NODE_DNS: cluster.patch ?? values.NODE_DNS });
    }

    function patchesOfService(): string[] {
        return node.calls("kubectl").flatMap((line) => /patch service.*/.exec(line) ?? []);
    }
});

interface SeenCluster {
    readonly ready?: string;
    readonly dns?: readonly string[];
    readonly others?: readonly string[];
    /** The API's responses for kubeadm's CoreDNS Deployment, its Service, and PodDisruptionBudgets. */
    readonly deployment?: string;
    readonly service?: string;
    readonly budgets?: readonly string[];
    /** The patch that turns the Deployment into a DaemonSet. */
    readonly patch?: string;
}
