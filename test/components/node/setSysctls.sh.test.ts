import assert from "node:assert/strict";
import { type FakeNode, fakeNode, type Run } from "../../support/fakeNode";
import { programScript } from "../../support/programScripts";

const setSysctls = programScript("set-sysctls");
const settings = "/etc/sysctl.d/99-zz-pulumi-kubeadm.conf";
const conntrack = "/etc/modules-load.d/pulumi-kubeadm-conntrack.conf";
const maps = "/proc/sys/vm/max_map_count";
const buffers = "/proc/sys/net/ipv4/tcp_rmem";

describe("set-sysctls.sh", () => {
    let node: FakeNode;

    beforeEach(() => {
        node = fakeNode();
        node.write(maps, "65530\n");
        node.write(buffers, "4096\t131072\t6291456\n");
    });

    it("sets parameters immediately and persistently, and records their original values", () => {
        const run = set("vm.max_map_count=262144", "net.ipv4.tcp_rmem=4096 87380 33554432");

        assert.deepEqual([run.status, run.stderr], [0, ""]);
        assert.equal(node.read(maps), "262144\n");
        assert.equal(node.read(buffers), "4096 87380 33554432\n");
        assert.deepEqual(node.read(settings).split("\n").slice(1), [
            "# vm.max_map_count=65530",
            "vm.max_map_count=262144",
            "# net.ipv4.tcp_rmem=4096\t131072\t6291456",
            "net.ipv4.tcp_rmem=4096 87380 33554432",
            "",
        ]);
    });

    it("changes nothing the second time, and reapplies a value that another step overwrote", () => {
        set("vm.max_map_count=262144");
        const files = node.files();

        set("vm.max_map_count=262144");
        assert.deepEqual(node.files(), files);

        node.write(maps, "65530\n");
        set("vm.max_map_count=262144");
        assert.deepEqual(node.files(), files);
    });

    it("restores the original value of a removed parameter, even after several changes", () => {
        set("vm.max_map_count=262144", "net.ipv4.tcp_rmem=1 2 3");
        set("vm.max_map_count=524288", "net.ipv4.tcp_rmem=1 2 3");

        assert.equal(set("net.ipv4.tcp_rmem=1 2 3").status, 0);

        assert.equal(node.read(maps), "65530\n");
        assert.equal(node.read(buffers), "1 2 3\n");
        assert.doesNotMatch(node.read(settings), /max_map_count/);
    });

    it("restores all values and removes its files on delete, which can be repeated", () => {
        const before = node.files();
        node.write("/proc/sys/net/netfilter/nf_conntrack_acct", "0\n");
        set("vm.max_map_count=262144", "net.netfilter.nf_conntrack_acct=1");
        node.write(conntrack, "nf_conntrack\n");

        for (const run of [remove(), remove()]) {
            assert.deepEqual([run.status, run.stderr], [0, ""]);
        }

        assert.equal(node.read("/proc/sys/net/netfilter/nf_conntrack_acct"), "0\n");
        node.remove("/proc/sys/net/netfilter");
        assert.deepEqual(withoutLocks(node), before);
    });

    it("finds the parameter of an interface with a dot in its name", () => {
        node.write("/proc/sys/net/ipv4/conf/eth0.100/rp_filter", "1\n");

        assert.equal(set("net.ipv4.conf.eth0/100.rp_filter=2").status, 0);
        assert.equal(node.read("/proc/sys/net/ipv4/conf/eth0.100/rp_filter"), "2\n");
    });

    it("names a parameter that the kernel does not have, and sets none", () => {
        const run = set("vm.max_map_count=262144", "vm.of_another_kernel=1");

        assert.equal(run.status, 97);
        assert.match(run.stderr, /seen: {4}the kernel has no parameter vm\.of_another_kernel\n/);
        assert.match(
            run.stderr,
            /repair: {2}correct the name in sysctls, or load the module and add it to \/\S*modules-load\.d/,
        );
        assert.equal(node.read(maps), "65530\n");
        assert.equal(node.exists(settings), false);
    });

    it("reports a value that the kernel rejects, and leaves the machine unchanged", () => {
        set("vm.max_map_count=262144");
        const files = node.files();
        node.unwritable("/proc/sys/vm/swappiness");

        const run = set("vm.max_map_count=524288", "vm.swappiness=999");

        assert.equal(run.status, 97);
        assert.match(run.stderr, /seen: {4}the kernel rejects vm\.swappiness = 999: \w.*\n/);
        assert.deepEqual(node.files(), files);
    });

    it("reports a parameter whose original value cannot be restored", () => {
        set("vm.max_map_count=262144");
        node.unwritable(maps);

        const run = remove();

        assert.equal(run.status, 0);
        assert.match(run.stdout, /^worker-1: vm\.max_map_count keeps its value until the machine restarts$/m);
        assert.equal(node.exists(settings), false);
    });

    function set(...parameters: readonly string[]): Run {
        return node.run(setSysctls, { NODE: "worker-1", PARAMETERS: parameters, PREPARED: "1" });
    }

    function remove(): Run {
        return node.run(setSysctls, { NODE: "worker-1", PARAMETERS: [], PREPARED: "1" }, "delete");
    }
});

function withoutLocks(node: FakeNode): Record<string, string> {
    return Object.fromEntries(Object.entries(node.files()).filter(([path]) => !path.endsWith(".lock")));
}
