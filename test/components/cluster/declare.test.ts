import assert from "node:assert/strict";
import { fakeNode } from "../../support/fakeNode";
import { programScript } from "../../support/programScripts";

describe("declare.sh", () => {
    it("records the sizes and members of all pools in one ConfigMap", () => {
        const node = fakeNode();

        const run = node.run(programScript("declare"), {
            NODE: "the cluster",
            POOLS: ["control-plane 3 1", "worker 2 1", "gpu 10 3"],
            NAMES: [],
            PLACES: ["control-plane-1", "worker-1", "gpu-1"],
            NETWORKING: [],
            KUBECONFIG_TEXT: "the kubeconfig",
        });

        assert.equal(run.status, 0, run.stderr);
        assert.deepEqual(
            node.calls("kubectl").map((line) => line.replace(/^.* (?=apply|get)/, "")),
            [
                "get --raw /readyz",
                "get configmap kubeadm-config --output jsonpath={.data.ClusterConfiguration}",
                "get configmap pulumi-kubeadm --ignore-not-found --output jsonpath={.data.names}",
                "apply --server-side --field-manager pulumi-kubeadm --validate=false --filename -",
            ],
        );
        assert.match(
            node.inputs(),
            /\n {2}controlPlaneNodes: "3"\n {2}nodes-control-plane: "3"\n {2}maxUnavailable-control-plane: "1"\n {2}nodes-worker: "2"\n {2}maxUnavailable-worker: "1"\n {2}nodes-gpu: "10"\n {2}maxUnavailable-gpu: "3"\n {2}places: "control-plane-1 worker-1 gpu-1"\n/,
        );
    });

    it("keeps the recorded node names that were not reassigned", () => {
        const node = fakeNode();
        node.stub("kubectl", { "data.names": "echo old=worker-1 db=gpu-1 worker-2=gpu-2" });

        node.run(programScript("declare"), {
            NODE: "the cluster",
            POOLS: ["worker 2 1"],
            PLACES: ["worker-1", "worker-2"],
            NAMES: ["db=worker-1"],
            NETWORKING: [],
            KUBECONFIG_TEXT: "the kubeconfig",
        });

        assert.match(node.inputs(), /\n {2}names: "db=worker-1 old=worker-1"\n/);
    });

    it("refuses a changed pod network before it changes anything", () => {
        const node = fakeNode();
        node.stub("kubectl", {
            "configmap kubeadm-config":
                "printf '%s\\n' networking: '  dnsDomain: cluster.local' '  podSubnet: 10.244.0.0/16'",
        });

        const run = node.run(programScript("declare"), {
            NODE: "the cluster",
            POOLS: ["control-plane 1 1"],
            NAMES: [],
            PLACES: ["control-plane-1"],
            NETWORKING: ["dnsDomain: cluster.local", "podSubnet: 10.9.0.0/16"],
            KUBECONFIG_TEXT: "the kubeconfig",
        });

        assert.equal(run.status, 97);
        assert.match(run.stderr, /seen: {4}podSubnet: 10\.244\.0\.0\/16 cannot become 10\.9\.0\.0\/16\n/);
        assert.equal(node.inputs().includes("kind: ConfigMap"), false);
    });
});
