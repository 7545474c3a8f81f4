import assert from "node:assert/strict";
import { down, manifest, phases, type RunningNode, runningNode, state, wanted } from "../../../support/runningNode";
import { nothing } from "../../../support/withFunctions";

const record = "/usr/local/lib/pulumi-kubeadm/kubelet";
const components = ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"] as const;

describe("the kubelet of a control plane that is upgraded", () => {
    let node: RunningNode;

    beforeEach(() => {
        node = runningNode(
            "control-plane",
            nothing("print_certificate_expiry", "reconcile_cluster_config", "record_managed_files"),
        );
        node.write(record, "1.36.4\n");
        node.write("/usr/local/bin/kubelet", "of 1.36.4", 0o755);
        components.forEach((component) => {
            node.kubeadmWrites(component, manifest("new"));
        });
    });

    it("is upgraded while the static pods are stopped, and reconfigured once they run again", () => {
        const run = node.settle();

        assert.equal(run.stderr, "");
        assert.deepEqual(phases(run).slice(5), [
            "stopping etcd",
            "upgrading the kubelet",
            ...components.map((component) => `starting ${component}`),
            "restarting the kubelet",
        ]);
        assert.equal(node.read(record), "1.37.1\n");
        assert.equal(node.exists(`${record}-before`), false);
        assert.equal(node.exists(`${state}/kubelet-changes`), false);
    });

    for (const component of ["etcd", "kube-apiserver"] as const) {
        it(`is rolled back with the API server when ${component} does not come up`, () => {
            node.kubeadmWrites(component, manifest("broken"));

            const run = node.settle();

            assert.match(run.stderr, new RegExp(`while: starting ${component}\n`));
            assert.equal(node.running()["kube-apiserver"], "old");
            assert.equal(node.read("/usr/local/bin/kubelet"), "of 1.36.4");
            assert.equal(node.read(record), "1.36.4\n");
            assert.equal(node.calls("systemctl restart kubelet").length, 2);
        });
    }

    it("stays upgraded, like the API server, when the controller manager does not come up", () => {
        node.kubeadmWrites("kube-controller-manager", manifest("broken"));

        const run = node.settle();

        assert.match(run.stderr, /while: starting kube-controller-manager\n/);
        assert.deepEqual(Object.values(node.running()), ["new", "new", "old", "old"]);
        assert.equal(node.read(record), "1.37.1\n");
    });

    it("is upgraded after the static pods if it does not run with the old configuration", () => {
        node.write(`${wanted}/kubelet.yaml`, "maxPods: 50\n");
        const isConfigured = `grep --quiet maxPods '${node.path("/var/lib/kubelet/config.yaml")}'`;
        node.stub("systemctl", {
            "is-active --quiet kubepods": "exit 3",
            "restart kubelet": `if ${isConfigured}; then rm '${node.path(down)}'; fi`,
        });
        node.write(down, ":10248/healthz");

        const run = node.settle();

        assert.equal(run.status, 0, run.stderr);
        assert.deepEqual(Object.values(node.running()), ["new", "new", "new", "new"]);
        assert.equal(node.read(record), "1.37.1\n");
        assert.equal(node.calls("systemctl restart kubelet").length, 3);
    });

    it("is rolled back with the API server even if an interrupted run replaced it", () => {
        node.write(`${record}-before/program`, "of 1.36.4", 0o755);
        node.write(`${record}-before/version`, "1.36.4\n");
        node.write("/usr/local/bin/kubelet", "of 1.37.1", 0o755);
        node.write(record, "1.37.1\n");
        node.kubeadmWrites("kube-apiserver", manifest("broken"));

        assert.equal(node.settle().status, 97);
        assert.equal(node.read("/usr/local/bin/kubelet"), "of 1.36.4");
    });

    it("is upgraded last if its previous version is unknown", () => {
        node.remove(record);

        const run = node.settle();

        assert.ok(!phases(run).includes("upgrading the kubelet"));
        assert.equal(node.read(record), "1.37.1\n");
    });
});

describe("the flags of a running kubelet", () => {
    const file = "/var/lib/kubelet/kubeadm-flags.env";
    const joined =
        'KUBELET_KUBEADM_ARGS="--hostname-override=a --node-ip=10.0.0.11 --register-with-taints=b:NoSchedule --v=2"\n';
    let node: RunningNode;

    beforeEach(() => {
        node = runningNode("worker", nothing("install_containerd", "record_managed_files"));
        node.write(file, joined);
        node.write(`${state}/manages-kubelet-flags`);
    });

    it("are replaced with one restart, except those that kubeadm derives", () => {
        const values = { KUBELET_FLAGS: ["--eviction-hard=memory.available<5%", "--vmodule=*=3"] };

        assert.deepEqual([node.settle(values).stderr, node.settle(values).stderr], ["", ""]);

        assert.equal(
            node.read(file),
            'KUBELET_KUBEADM_ARGS="--hostname-override=a --register-with-taints=b:NoSchedule --eviction-hard=memory.available<5% --vmodule=*=3"\n',
        );
        assert.equal(node.calls("systemctl restart kubelet").length, 1);
    });

    it("stay if only their order differs", () => {
        assert.equal(node.settle({ KUBELET_FLAGS: ["--node-ip=10.0.0.11", "--v=2"] }).stderr, "");
        assert.equal(node.read(file), joined);
    });

    it("stay on a node that never had kubeletExtraArgs", () => {
        node.remove(`${state}/manages-kubelet-flags`);

        assert.equal(node.settle().stderr, "");
        assert.equal(node.read(file), joined);
    });

    it("are rolled back if the kubelet does not become healthy", () => {
        node.write(down, ":10248/healthz");

        assert.match(node.settle().stderr, /rolled back/);
        assert.equal(node.read(file), joined);
    });
});

describe("a damaged kubelet config", () => {
    const config = "/var/lib/kubelet/config.yaml";

    it("is written again if it is missing, and the kubelet restarts", () => {
        const node = runningNode("worker");
        node.remove(config);

        assert.equal(node.settle().status, 0);
        assert.equal(node.read(config), node.read(`${wanted}/kubelet.yaml`));
        assert.equal(node.calls("systemctl restart kubelet").length, 1);
    });

    it("is saved before an edit is overwritten", () => {
        const node = runningNode("worker");
        node.settle();
        node.write(config, "maxPods: 5");

        const copy = /a copy is in (\S+)/.exec(node.settle().stdout)?.[1] ?? "";

        assert.equal(node.read(copy.replace(node.path(""), "")), "maxPods: 5");
        assert.equal(node.read(config), node.read(`${wanted}/kubelet.yaml`));
    });
});
