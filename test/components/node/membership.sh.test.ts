import assert from "node:assert/strict";
import { type FakeNode, fakeNode } from "../../support/fakeNode";
import { programScript } from "../../support/programScripts";

const membership = programScript("membership");
const values = {
    NODE: "worker-1",
    IDENTITY: "container-1",
    KUBECONFIG_TEXT: "the kubeconfig",
    TOKEN_ID: "abcdef",
    LABELS: ["disk=ssd", "zone="],
    TAINTS: ["dedicated=db:NoExecute"],
    CNI: "flannel",
    KUBERNETES_VERSION: "1.37.1",
    CONTAINERD_VERSION: "2.3.7",
};
const records = "jsonpath={.metadata.name}|";
const versions = "jsonpath={.status.nodeInfo.kubeletVersion} {.status.nodeInfo.containerRuntimeVersion}";
const drained = "jsonpath={.metadata.annotations.pulumi-kubeadm/drained}";
const ready = 'type=="Ready"';

describe("membership.sh", () => {
    let node: FakeNode;

    beforeEach(() => {
        node = fakeNode();
    });

    it("annotates, labels and taints the node, waits until it is Ready, and revokes its token", () => {
        cluster();

        const run = node.run(membership, values);

        assert.equal(run.stderr, "");
        assert.equal(run.stdout, "worker-1: setting labels and taints\nworker-1: waiting until the node is Ready\n");
        assert.deepEqual(changes(), [
            "annotate --overwrite node worker-1 pulumi-kubeadm/machine=container-1",
            "label --overwrite node worker-1 disk=ssd zone=",
            "annotate --overwrite node worker-1 pulumi-kubeadm/labels=disk=ssd zone=",
            "taint --overwrite node worker-1 dedicated=db:NoExecute",
            "annotate --overwrite node worker-1 pulumi-kubeadm/taints=dedicated=db:NoExecute",
            "--namespace kube-system delete secret bootstrap-token-abcdef --ignore-not-found",
        ]);
    });

    it("does not call kubectl on update, when only the connection has changed", () => {
        const run = node.run(membership, values, "update");

        assert.equal(run.status, 0, run.stderr);
        assert.deepEqual(node.calls("kubectl"), []);
    });

    it("removes labels and taints of an earlier run that are no longer configured", () => {
        cluster(
            nodeWith({
                labels: "disk=hdd rack=7",
                taints: "dedicated=db:NoSchedule spot:NoExecute",
                present: "dedicated:NoSchedule other:NoSchedule spot:NoExecute",
            }),
        );

        node.run(membership, values);

        assert.deepEqual(
            changes().filter((line) => /^(label|taint)/.test(line)),
            [
                "label --overwrite node worker-1 disk=ssd zone= rack-",
                "taint --overwrite node worker-1 dedicated=db:NoExecute dedicated:NoSchedule- spot:NoExecute-",
            ],
        );
    });

    it("removes all its labels and taints when none are configured", () => {
        cluster(nodeWith({ labels: "rack=7", taints: "spot:NoExecute", present: "spot:NoExecute" }));

        node.run(membership, { ...values, LABELS: [], TAINTS: [] });

        assert.deepEqual(changes().slice(1, -1), [
            "label --overwrite node worker-1 rack-",
            "annotate --overwrite node worker-1 pulumi-kubeadm/labels=",
            "taint --overwrite node worker-1 spot:NoExecute-",
            "annotate --overwrite node worker-1 pulumi-kubeadm/taints=",
        ]);
    });

    it("does not remove taints that are gone already", () => {
        cluster(nodeWith({ taints: "spot:NoExecute rack:NoSchedule", present: "rack:NoSchedule" }));

        node.run(membership, { ...values, LABELS: [], TAINTS: [] });

        assert.deepEqual(
            changes().filter((line) => /^(label|taint)/.test(line)),
            ["taint --overwrite node worker-1 rack:NoSchedule-"],
        );
    });

    it("reapplies labels and taints, but not annotations that are up to date", () => {
        cluster(nodeWith({ labels: "disk=ssd zone=", taints: "dedicated=db:NoExecute", machine: "container-1" }));

        node.run(membership, values);

        assert.deepEqual(changes().slice(0, -1), [
            "label --overwrite node worker-1 disk=ssd zone=",
            "taint --overwrite node worker-1 dedicated=db:NoExecute",
        ]);
    });

    it("ignores kubectl warnings when it reads the annotations", () => {
        cluster({ [records]: "echo 'Warning: a|b=c' >&2; printf 'worker-1|rack=7|||container-1'" });

        node.run(membership, { ...values, LABELS: [], TAINTS: [] });

        assert.equal(changes()[0], "label --overwrite node worker-1 rack-");
    });

    it("leaves labels and taints of others alone", () => {
        cluster();

        node.run(membership, { ...values, LABELS: [], TAINTS: [] });

        assert.deepEqual(
            changes().filter((line) => /^(label|taint)/.test(line)),
            [],
        );
    });

    it("waits for a node that is not Ready yet", () => {
        cluster({ [ready]: `[[ $(grep -c 'type=="Ready"' "$LOG/calls") -lt 2 ]] && echo False starting || echo True` });

        assert.equal(node.run(membership, values).status, 0);
    });

    it("explains a node without a network", () => {
        cluster({ [ready]: "echo 'False container runtime network not ready: cni plugin not initialized'" });

        const run = node.run(membership, values);

        assert.equal(run.status, 97);
        assert.match(
            run.stderr,
            /seen: {4}worker-1 is not Ready after 300 s: False container runtime network not ready/,
        );
        assert.match(run.stderr, /cause: {3}the network plugin is not ready; check the CNI pods on the node\n/);
    });

    it("explains a node whose kubelet has stopped posting status", () => {
        cluster({ [ready]: "echo 'Unknown Kubelet stopped posting node status.'" });

        assert.match(
            node.run(membership, values).stderr,
            /cause: {3}the kubelet does not report its status; look at journalctl/,
        );
    });

    it("accepts a node that only lacks the user's own CNI plugin", () => {
        cluster({ [ready]: "echo 'False container runtime network not ready: cni plugin not initialized'" });

        assert.equal(node.run(membership, { ...values, CNI: "none" }).status, 0);
    });

    const outdated = [
        {
            title: "it reports the wrong kubelet version",
            reports: "v1.36.4 containerd://2.3.7",
            seen: /seen: {4}worker-1 is not Ready after 300 s: True \(kubelet 1\.36\.4, containerd 2\.3\.7\)\n/,
        },
        {
            title: "it reports the wrong containerd version",
            reports: "v1.37.1 containerd://v2.3.6",
            seen: /seen: {4}worker-1 is not Ready after 300 s: True \(kubelet 1\.37\.1, containerd 2\.3\.6\)\n/,
        },
    ];

    outdated.forEach(({ title, reports, seen }) => {
        it(`does not treat a node as Ready while ${title}`, () => {
            cluster({ [versions]: `printf '${reports}'`, [drained]: "printf true" });

            const run = node.run(membership, values);

            assert.equal(run.status, 97);
            assert.match(run.stderr, seen);
            assert.deepEqual(
                changes().filter((line) => line.startsWith("uncordon")),
                [],
            );
        });
    });

    it("accepts a containerd version that begins with a v", () => {
        cluster({ [versions]: "printf 'v1.37.1 containerd://v2.3.7'" });

        assert.equal(node.run(membership, values).status, 0);
    });

    it("uncordons a node that the program drained, once it is Ready", () => {
        cluster({ [drained]: "printf true" });

        const run = node.run(membership, values);

        assert.match(run.stdout, /waiting until the node is Ready\nworker-1: uncordoning the node\n$/);
        assert.deepEqual(changes().slice(-3), [
            "uncordon worker-1",
            "annotate node worker-1 pulumi-kubeadm/drained-",
            "--namespace kube-system delete secret bootstrap-token-abcdef --ignore-not-found",
        ]);
    });

    it("leaves a node cordoned that somebody else has cordoned", () => {
        cluster();

        node.run(membership, values);

        assert.deepEqual(
            changes().filter((line) => line.startsWith("uncordon")),
            [],
        );
    });

    it("reports that the kubelet never registered", () => {
        cluster({ [records]: "" });

        const run = node.run(membership, values);

        assert.match(run.stderr, /seen: {4}there is no Node named worker-1\n/);
        assert.match(run.stderr, /cause: {3}the kubelet never registered\n/);
    });

    it("puts the kubeconfig into no file and no command line", () => {
        cluster();

        node.run(membership, values);

        assert.doesNotMatch([...node.calls(), ...Object.values(node.files())].join("\n"), /the kubeconfig/);
        assert.match(node.inputs(), /the kubeconfig/);
    });

    /** Stubs a cluster with this Node, which is Ready by default. */
    function cluster(answers: Record<string, string> = {}): void {
        node.stub("kubectl", {
            ...nodeWith({}),
            ...answers,
            [ready]: answers[ready] ?? "echo True",
            [versions]: answers[versions] ?? "printf 'v1.37.1 containerd://2.3.7'",
        });
    }

    /** Stubs the Node query: the annotations from the last run, and the current taints. */
    function nodeWith({ labels = "", taints = "", present = "", machine = "" }): Record<string, string> {
        return { [records]: `printf 'worker-1|${labels}|${taints}|${present} |${machine}'` };
    }

    function changes(): string[] {
        return node
            .calls("kubectl")
            .map((line) => line.replace("kubectl --kubeconfig FILE --request-timeout 30s ", ""))
            .filter((line) => /^(annotate|label|taint|delete|drain|uncordon|.* delete secret)/.test(line));
    }
});
