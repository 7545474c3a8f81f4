import assert from "node:assert/strict";
import { prepareWorker } from "../../../../components/node/scripts";
import { fakeNode } from "../../../support/fakeNode";
import { someValues } from "../../../support/programScripts";
import { withFunctions } from "../../../support/withFunctions";

const script = prepareWorker.with("ipv6.sh");
const checks = withFunctions({ main: 'check_pod_network; report_problems "a node"' }, script);
const healthy = { all: "0", inherited: "0", acceptRa: "2", address: "2: eth0 inet6", cni: "flannel" };

describe("ipv6.sh", () => {
    for (const [title, given, expected] of [
        ["accepts a machine with both addresses", {}, undefined],
        ["refuses disabled IPv6", { all: "1" }, /all.disable_ipv6=0/],
        ["refuses IPv6 that is disabled for new interfaces", { inherited: "1" }, /default.disable_ipv6=0/],
        ["refuses a missing address", { address: "" }, /no interface has fd00::11/],
        ["refuses a second interface with flannel", { address: "3: eth1 inet6" }, /both on one interface/],
        ["accepts a second interface with Cilium", { address: "3: eth1 inet6", cni: "cilium" }, undefined],
        ["refuses to lose an advertised route", { acceptRa: "1" }, /eth0.accept_ra=2/],
        ["accepts a route that a daemon manages", { acceptRa: "0" }, undefined],
    ] as const) {
        it(title, () => {
            const { all, inherited, acceptRa, address, cni } = { ...healthy, ...given };
            const node = fakeNode();
            node.write("/proc/sys/net/ipv6/conf/all/disable_ipv6", all);
            node.write("/proc/sys/net/ipv6/conf/default/disable_ipv6", inherited);
            node.write("/proc/sys/net/ipv6/conf/eth0/accept_ra", acceptRa);
            node.stub("ip", {
                route: "echo default via fe80::1 dev eth0 metric 1024",
                "ip -4": "echo 2: eth0 inet",
                "ip -6": `printf '${address}'`,
            });

            const { status, stderr } = node.run(checks, { ...someValues(script), IPV6_ADDRESS: "fd00::11", CNI: cni });

            assert.equal(status === 0, expected === undefined, stderr);
            assert.match(stderr, expected ?? /^$/);
        });
    }
});
