import assert from "node:assert/strict";
import { encryptionFile } from "../../../config/encryption";
import { down, phases, type RunningNode, runningNode, sha256, state, wanted } from "../../support/runningNode";

const mark = `${state}/kubelet-changes`;
const kubeletConfigFile = "/var/lib/kubelet/config.yaml";
const patches = `${state}/patches`;
const compares = ["init phase control-plane all --dry-run", "init phase etcd local --dry-run"];
const kubeletConfig = "upgrade node phase kubelet-config --patches PATCHES";

describe("settle.sh", () => {
    it("restarts and uploads nothing on a control plane that is up to date", () => {
        const node = runningNode("control-plane");

        const run = node.settle();

        assert.equal(run.stderr, "");
        assert.deepEqual(phases(run), ["reconciling the node's configuration", "certificates end 2999-01-01"]);
        assert.deepEqual(toldKubeadm(node), [...compares, kubeletConfig]);
        assert.deepEqual(restarts(node), []);
        assert.equal(node.exists(mark), false);
    });

    for (const [first, expected] of [
        ["identity", /^$/],
        ["secretbox", /repair: +set encryptionKeyVersion to 2/],
    ] as const) {
        it(`allows encryption to be turned off only if no key encrypts Secrets (first provider: ${first})`, () => {
            const node = runningNode("control-plane");
            node.write(encryptionFile, `providers:\n- ${first}: {}\n- secretbox: {}\n`);

            assert.match(node.settle().stderr, expected);
        });
    }

    it("makes the kubelet's configuration and unit readable only by root", () => {
        const node = runningNode("worker");

        node.settle();

        assert.deepEqual(
            [node.mode(kubeletConfigFile), node.mode("/etc/systemd/system/kubelet.service")],
            ["600", "600"],
        );
    });

    it("reconciles only binaries and the kubelet on a worker", () => {
        const node = runningNode("worker");

        const run = node.settle();

        assert.equal(run.stderr, "");
        assert.deepEqual(phases(run), ["reconciling the node's configuration"]);
        assert.deepEqual(toldKubeadm(node), [kubeletConfig]);
        assert.deepEqual(restarts(node), []);
    });

    it("waits until a new kubelet has registered its Node, which kubeadm reads", () => {
        const node = runningNode("worker");
        node.stub("kubectl", `(($(grep --count "get node worker-1" "$LOG/calls") > 1))`);
        node.stub("kubeadm", `(($(grep --count "get node worker-1" "$LOG/calls") > 1))`);

        const run = node.settle();

        assert.equal(run.status, 0, run.stderr);
        assert.deepEqual(toldKubeadm(node), [kubeletConfig]);
    });

    it("removes only patches that are no longer configured", () => {
        const node = runningNode("worker");
        node.write(`${patches}/etcd+merge.yaml`, "spec: {priority: 1}");

        node.settle({
            FILE_PATHS: ["pulumi-kubeadm/patches/kubeletconfiguration+merge.yaml"],
            FILE_MODES: ["0600"],
            FILE_CONTENTS: ["maxPods: 50"],
        });

        assert.deepEqual(
            Object.keys(node.files()).filter((file) => file.startsWith(patches)),
            [`${patches}/kubeletconfiguration+merge.yaml`],
        );
    });

    it("records a checksum of each file that it manages", () => {
        const node = runningNode("control-plane");
        node.write("/etc/kubernetes/manifests/mine.yaml", "a static pod of the user's");

        node.settle({
            FILE_PATHS: ["pki/sa.pub"],
            FILE_MODES: ["0600"],
            FILE_CONTENTS: ["a key"],
            CONTAINERD_SETTINGS: [],
            CONTAINERD_ENVIRONMENT: "",
            REGISTRIES: ["docker.io"],
            REGISTRY_HOSTS: ["a mirror"],
        });

        const lines = node.read(`${state}/files.sha256`).trim().split("\n");
        assert.deepEqual(
            lines.map((line) => line.slice(66).replace(node.path(""), "")),
            [
                "/etc/containerd/certs.d/docker.io/hosts.toml",
                "/etc/containerd/config.toml",
                "/etc/kubernetes/manifests/etcd.yaml",
                "/etc/kubernetes/manifests/kube-apiserver.yaml",
                "/etc/kubernetes/manifests/kube-controller-manager.yaml",
                "/etc/kubernetes/manifests/kube-scheduler.yaml",
                "/etc/kubernetes/pki/sa.pub",
                "/etc/systemd/system/containerd.service",
                "/etc/systemd/system/kubelet.service",
                "/usr/local/lib/pulumi-kubeadm/etcd-snapshot",
                "/usr/local/lib/pulumi-kubeadm/etcd-snapshot.conf",
                "/var/lib/kubelet/config.yaml",
            ],
        );
    });

    it("deletes the download cache", () => {
        const node = runningNode("worker");
        node.write("/var/cache/pulumi-kubeadm/site/kubelet", "kubelet");

        node.settle();

        assert.equal(node.exists("/var/cache/pulumi-kubeadm"), false);
    });
});

describe("containerd, in the settle step,", () => {
    const record = "/usr/local/lib/pulumi-kubeadm/containerd";
    let node: RunningNode;

    beforeEach(() => {
        node = runningNode("worker");
        node.write("/usr/local/sbin/runc", "runc", 0o755);
        // The record format of an earlier version of this program.
        node.write(record, ["containerd", "cni-plugins", "runc"].map(sha256).join("\n"));
    });

    ["containerd", "runc", "cni-plugins"].forEach((name) => {
        it(`is reinstalled and restarted once for a new release of ${name}`, () => {
            anotherRelease(name);

            const run = node.settle();

            assert.equal(run.stderr, "");
            assert.deepEqual(
                node.calls("tar").map((line) => line.replace(/.* --file \S*\/(\S+) .*/, "$1")),
                ["containerd", "cni-plugins"],
            );
            assert.equal(node.linkOf("/usr/local/sbin/runc"), node.path("/opt/mirror/site/runc"));
            assert.deepEqual(restarts(node), ["containerd"]);
            node.settle();
            assert.deepEqual(restarts(node), ["containerd"]);
        });
    });

    it("has an old record of checksums migrated to release names, and needs no checksum downloads after that", () => {
        assert.match(node.read(record), /^[0-9a-f]{64}\n/);
        node.settle();
        const asked = node.calls("curl").length;

        node.settle();

        assert.equal(node.read(record), "site/containerd\nsite/cni-plugins\nsite/runc\n");
        assert.deepEqual(
            node
                .calls("curl")
                .slice(asked)
                .filter((line) => line.includes("SHA256SUMS")),
            [],
        );
        assert.deepEqual(restarts(node), []);
    });

    it("is reinstalled and restarted again after a run that failed to start it", () => {
        const before = node.read(record);
        anotherRelease("containerd");
        node.stub("systemctl", { "restart containerd": "exit 1" });

        assert.match(node.settle().stderr, /seen: {4}containerd does not start/);
        assert.equal(node.read(record), before);

        node.stub("systemctl");
        assert.equal(node.settle().status, 0);
        assert.deepEqual(restarts(node), ["containerd", "containerd"]);
        node.settle();
        assert.deepEqual(restarts(node), ["containerd", "containerd"]);
    });

    function anotherRelease(name: string): void {
        const sums = node.read("/opt/mirror/SHA256SUMS").split("\n");
        const sum = sha256("another");
        const file = `site/${name}`;
        node.write(`/opt/mirror/${file}`, "another");
        node.write(
            "/opt/mirror/SHA256SUMS",
            sums.map((line) => (line.endsWith(` ${file}`) ? `${sum}  ${file}` : line)).join("\n"),
        );
    }
});

describe("the kubelet, in the settle step,", () => {
    let node: RunningNode;

    beforeEach(() => {
        node = runningNode("worker");
    });

    it("is restarted once when its configuration has changed", () => {
        node.write(`${wanted}/kubelet.yaml`, "maxPods: 50\n");

        const run = node.settle();

        assert.deepEqual(phases(run), ["reconciling the node's configuration", "restarting the kubelet"]);
        assert.deepEqual(restarts(node), ["kubelet"]);
        assert.equal(node.read("/var/lib/kubelet/config.yaml"), "maxPods: 50\n");
        assert.equal(node.exists(mark), false);
    });

    it("is restarted when its service has changed", () => {
        node.write("/etc/systemd/system/kubelet.service", "of an earlier release");

        node.settle();

        assert.deepEqual(node.calls("systemctl").slice(-4, -2), [
            "systemctl daemon-reload",
            "systemctl restart kubelet",
        ]);
    });

    it("is replaced and restarted for a new version", () => {
        node.write("/usr/local/lib/pulumi-kubeadm/kubelet", "1.36.4\n");

        node.settle();

        assert.equal(node.linkOf("/usr/local/bin/kubelet"), node.path("/opt/mirror/site/kubelet"));
        assert.equal(node.read("/usr/local/lib/pulumi-kubeadm/kubelet"), "1.37.1\n");
        assert.deepEqual(restarts(node), ["kubelet"]);
    });

    it("is replaced if its version is not recorded", () => {
        ["kubeadm", "kubectl", "kubelet"].forEach((program) => {
            node.remove(`/usr/local/lib/pulumi-kubeadm/${program}`);
        });

        const run = node.settle();

        assert.equal(run.status, 0, run.stderr);
        assert.deepEqual(restarts(node), ["kubelet"]);
    });

    it("is restarted if an interrupted run left a restart pending", () => {
        node.write(mark);

        node.settle();

        assert.deepEqual(restarts(node), ["kubelet"]);
        assert.equal(node.exists(mark), false);
    });

    it("has its configuration rolled back on every run in which it does not become healthy", () => {
        const before = node.read(kubeletConfigFile);
        node.write(`${wanted}/kubelet.yaml`, "maxPods: -1\n");
        node.write(down, ":10248/healthz");

        for (const times of [2, 4]) {
            const run = node.settle();

            assert.equal(run.status, 97);
            assert.match(run.stderr, /seen: {4}the kubelet does not become healthy/);
            assert.equal(node.read(kubeletConfigFile), before);
            assert.equal(restarts(node).length, times);
        }

        node.remove(down);
        assert.equal(node.settle().status, 0);
        assert.equal(node.exists(mark), false);
        assert.equal(restarts(node).length, 5);
    });

    it("has its configuration rolled back when it passes health checks but keeps crashing", () => {
        const before = node.read(kubeletConfigFile);
        node.write(`${wanted}/kubelet.yaml`, "cpuManagerPolicy: static\n");
        node.stub("systemctl", { "show --property MainPID": "echo $$" });

        const run = node.settle();

        assert.match(run.stderr, /seen: {4}the kubelet does not become healthy/);
        assert.equal(node.read(kubeletConfigFile), before);
    });

    it("is rolled back when a new version does not become healthy", () => {
        node.write("/usr/local/lib/pulumi-kubeadm/kubelet", "1.36.4\n");
        node.write("/usr/local/bin/kubelet", "of 1.36.4", 0o755);
        node.write(down, ":10248/healthz");

        for (const time of ["first", "second"]) {
            assert.match(node.settle().stderr, /seen: {4}the kubelet does not become healthy/, time);
            assert.equal(node.read("/usr/local/bin/kubelet"), "of 1.36.4");
            assert.equal(node.read("/usr/local/lib/pulumi-kubeadm/kubelet"), "1.36.4\n");
        }

        node.remove(down);
        assert.equal(node.settle().status, 0);
        assert.equal(node.read("/usr/local/lib/pulumi-kubeadm/kubelet"), "1.37.1\n");
        assert.equal(node.exists("/usr/local/lib/pulumi-kubeadm/kubelet-before"), false);
    });

    it("is reinstalled if a reverted upgrade was interrupted before it recorded the version", () => {
        node.write("/usr/local/lib/pulumi-kubeadm/kubelet", "");

        node.settle();

        assert.deepEqual(restarts(node), ["kubelet"]);
    });

    it("is not restarted when kubeadm cannot write its configuration, and the error is shown", () => {
        node.stub("kubeadm", "echo 'error: unknown field maxPodz'; exit 1");

        const run = node.settle();

        assert.match(run.stderr, /seen: {4}error: unknown field maxPodz\n/);
        assert.deepEqual(restarts(node), []);
    });

    it("has kubeadm's temporary copies of its configuration deleted", () => {
        node.write("/etc/kubernetes/tmp/kubeadm-kubelet-config123/config.yaml");

        node.settle();

        assert.equal(node.exists("/etc/kubernetes/tmp/kubeadm-kubelet-config123"), false);
    });
});

function restarts(node: RunningNode): string[] {
    return node.calls("systemctl restart").map((line) => line.replace("systemctl restart ", ""));
}

function toldKubeadm(node: RunningNode): string[] {
    return node.kubeadm().map((line) => line.replace(node.path(patches), "PATCHES"));
}
