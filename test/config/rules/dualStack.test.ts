import assert from "node:assert/strict";
import { type ClusterFacts, facts } from "../../../components/changes/clusterFacts";
import { neverRestored } from "../../../components/changes/restores";
import { validateUpdate } from "../../../components/changes/updateRules";
import { configOf, problemsOf } from "../../support/configOf";
import { dualStackSubnets } from "../../support/dualStack";
import { hostsOf } from "../../support/hosts";
import { withCilium } from "../../support/withCilium";

type Given = Record<string, unknown>;

const pods = (ipv6: string): Given => ({ podSubnet: `10.244.0.0/16,${ipv6}` });
const services = (ipv6: string): Given => ({ serviceSubnet: `10.96.0.0/12,${ipv6}` });
const mask = (suffix: string, size: number): Given => ({
    controllerManagerExtraArgs: { [`node-cidr-mask-size${suffix}`]: size },
});

describe("dual stack", () => {
    for (const podSubnet of [
        "10.244.0.0/16, fd00:10:244::/56",
        "10.244.0.0/16 fd00:10:244::/56\n",
        "10.244.0.0/16,fd00:10:244::/56,",
        ["10.244.0.0/16", "fd00:10:244::/56"],
    ]) {
        it(`reads ${JSON.stringify(podSubnet)}`, () => {
            assert.equal(configOf({ ...dualStackSubnets, podSubnet }).podSubnet, dualStackSubnets.podSubnet);
        });
    }

    const cases: [Given, RegExp][] = [
        [{ ...pods("fd00:1::/64"), ...mask("-ipv6", 80) }, /^$/],
        [pods("2001:db8:42:0::/56"), /^$/],
        [pods("FD00:0010:0244::/56"), /^$/],
        [onHosts("FD00::21"), /^$/],
        [{ podSubnet: "fd00:10:244::/56,10.244.0.0/16" }, /put an IPv4 CIDR first/],
        [{ serviceSubnet: "10.96.0.0/12" }, /^serviceSubnet: .* has no IPv6 CIDR/],
        [{ podSubnet: "10.244.0.0/16" }, /^podSubnet: .* has no IPv6 CIDR/],
        [pods("10.245.0.0/16"), /not a single IPv6 CIDR/],
        [pods("fd00:1::/56,fd00:2::/56"), /not a single IPv6 CIDR/],
        [pods("fd00:1::"), /not a single IPv6 CIDR/],
        [pods("fd00:1::1/56"), /write fd00:1::\/56$/],
        [pods("fe80::/56"), /reserved range/],
        [pods("fd00:1::/64"), /use a \/48 to a \/61/],
        [pods("fd00:1::/47"), /use a \/48 to/],
        [{ ...pods("fd00:10:96::/62"), controlPlaneNodes: 3, workerNodes: 1 }, /overlaps serviceSubnet/],
        [pods("fd6b:172:30::/56"), /overlaps the machines' network/],
        [services("fd00:1::/64"), /use a \/108 to a \/124/],
        [services("fd00:1::/125"), /use a \/108 to a \/124/],
        [mask("", 24), /not allowed with dual stack/],
        [mask("-ipv6", 129), /"129" is not a valid node mask size/],
        [mask("-ipv4", 15), /use 16 to 32/],
        [{ sysctls: { "net.ipv6.conf.all.disable_ipv6": 1 } }, /must stay 0/],
        [{ sysctls: { "net.ipv6.conf.all.forwarding": 0 } }, /must stay 1/],
        [{ dnsUpstreams: ["10.96.0.10"] }, /would loop/],
        [{ localSubnet: "10.244.1.0/24" }, /overlaps localSubnet/],
        [withCilium, /platform aws have no IPv6/],
        [onHosts(undefined), /worker-1: ipv6Address: is required/],
        [onHosts("fd00:0::11"), /also the address of control-plane-1/],
        [onHosts("fd00:10:244::5"), /lies in podSubnet/],
        ...["fe80::1", "::1", "fd00::21/64", "fd00::21%eth0", "10.0.0.3"].map((address): [Given, RegExp] => [
            onHosts(address),
            /is not a global or unique local/,
        ]),
    ];
    for (const [index, [given, expected]] of cases.entries()) {
        it(`validates case ${index + 1}: ${expected.source}`, () => {
            const [first = "", ...more] = problemsOf({ ...dualStackSubnets, ...given });

            assert.match(first, expected);
            assert.deepEqual(more, []);
        });
    }

    const single = { podSubnet: "", serviceSubnet: "" };
    for (const [title, before, after, expected] of [
        ["cannot be turned on later", single, {}, /^podSubnet: .* turned on later, because .*$/],
        ["cannot be turned off later", {}, single, /^podSubnet: .* turned off later.*$/],
        ["refuses a change of its CIDRs", {}, pods("fd00:1::/56"), /addresses of running pods/],
        [
            "refuses a change of a running node's IPv6 address",
            onHosts("fd00::21"),
            onHosts("fd00::22"),
            /worker-1 to the "replace" list$/,
        ],
        ["accepts another spelling of the same IPv6 address", onHosts("fd00::21"), onHosts("FD00:0::21"), /^$/],
        [
            "accepts a new IPv6 address for a new machine",
            onHosts("fd00::21"),
            onHosts("fd00::22", { address: "10.0.0.99" }),
            /^$/,
        ],
    ] as const) {
        it(title, () => {
            assert.match(validateUpdate(factsOf(before), factsOf(after)).join("\n"), expected);
        });
    }
});

function onHosts(ipv6Address: string | undefined, worker: Given = {}): Given {
    const all = hostsOf(["load-balancer", "control-plane-1", "worker-1"]);
    const hosts = {
        ...all,
        "control-plane-1": { ...all["control-plane-1"], ipv6Address: "fd00::11" },
        "worker-1": { ...all["worker-1"], ipv6Address, ...worker },
    };
    return { platform: "hosts", hostsAgent: true, controlPlaneNodes: 1, workerNodes: 1, hosts };
}

function factsOf(given: Given): ClusterFacts {
    const remembered = { renewals: {}, generations: {}, restore: neverRestored, hosts: {} };
    return facts(configOf({ ...dualStackSubnets, ...given }), "api:6443", remembered);
}
