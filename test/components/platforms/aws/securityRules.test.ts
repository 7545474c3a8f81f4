import assert from "node:assert/strict";
import fc from "fast-check";
import { AwsSecurityGroups } from "../../../../components/platforms/aws/securityGroups";
import { groupsOf, type Rule, type RuleArgs, rulesOf } from "../../../../components/platforms/aws/securityRules";
import { tagsOf } from "../../../../components/platforms/aws/tags";
import { mockPulumi } from "../../../support/mockPulumi";

const small: RuleArgs = { etcd: "stacked", cni: "flannel", isPublic: false };
const anyArgs: fc.Arbitrary<RuleArgs> = fc.record(
    {
        etcd: fc.constantFrom("stacked", "external"),
        cni: fc.constantFrom("flannel", "none"),
        isPublic: fc.boolean(),
        bastion: fc.constantFrom("sg-1a", "10.9.0.7/32"),
    },
    { requiredKeys: ["etcd", "cni", "isPublic"] },
);

describe("the security group rules of a cluster on AWS", () => {
    it("match the expected list with stacked etcd", () => {
        assert.deepEqual(rulesOf(small).map(short), [
            "allowed > bastion tcp 22",
            "bastion > controlPlane tcp 22",
            "bastion > worker tcp 22",
            "bastion > loadBalancer tcp 6443",
            "controlPlane > loadBalancer tcp 6443",
            "worker > loadBalancer tcp 6443",
            "loadBalancer > controlPlane tcp 6443",
            "controlPlane > controlPlane tcp 6443",
            "worker > controlPlane tcp 6443",
            "controlPlane > controlPlane tcp 2379-2380",
            "controlPlane > controlPlane tcp 10250",
            "controlPlane > worker tcp 10250",
            "worker > controlPlane tcp 10250",
            "worker > worker tcp 10250",
            "controlPlane > controlPlane udp 8472",
            "controlPlane > worker udp 8472",
            "worker > controlPlane udp 8472",
            "worker > worker udp 8472",
            "controlPlane > controlPlane icmp 3-4",
            "controlPlane > worker icmp 3-4",
            "worker > controlPlane icmp 3-4",
            "worker > worker icmp 3-4",
            "bastion > anybody all",
            "controlPlane > anybody all",
            "worker > anybody all",
        ]);
    });

    it("let only control planes, etcd members and the bastion reach external etcd", () => {
        const [own, other] = difference(rulesOf({ ...small, etcd: "external" }), rulesOf(small));

        assert.deepEqual(own, [
            "bastion > etcd tcp 22",
            "controlPlane > etcd tcp 2379",
            "bastion > etcd tcp 2379",
            "etcd > etcd tcp 2379-2380",
            "etcd > anybody all",
        ]);
        assert.deepEqual(other, ["controlPlane > controlPlane tcp 2379-2380"]);
    });

    it("let only the allowed CIDRs reach the public load balancer", () => {
        const [own, other] = difference(rulesOf({ ...small, isPublic: true }), rulesOf(small));

        assert.deepEqual(own, ["allowed > publicLoadBalancer tcp 6443", "publicLoadBalancer > controlPlane tcp 6443"]);
        assert.deepEqual(other, []);
    });

    it("open no VXLAN port if cni is `none`", () => {
        const [own, other] = difference(rulesOf({ ...small, cni: "none" }), rulesOf(small));

        assert.deepEqual(own, []);
        assert.deepEqual(
            other.map((rule) => rule.split(" ").slice(-2)),
            Array<string[]>(4).fill(["udp", "8472"]),
        );
    });

    it("also allow health checks and Hubble with Cilium", () => {
        const [own, other] = difference(rulesOf({ ...small, cni: "cilium" }), rulesOf(small));

        assert.deepEqual(
            [...new Set(own.map((rule) => rule.split(" ").slice(-2).join(" ")))],
            ["tcp 4240", "icmp 8-0", "tcp 4244"],
        );
        assert.deepEqual(other, []);
    });

    it("admit an existing bastion, but do not manage its own security group", () => {
        const [own, other] = difference(rulesOf({ ...small, bastion: "sg-1a" }), rulesOf(small));

        assert.deepEqual(own, []);
        assert.deepEqual(other, ["allowed > bastion tcp 22", "bastion > anybody all"]);
        assert.equal(groupsOf({ ...small, bastion: "sg-1a" }).includes("bastion"), false);
    });

    it("never admit all addresses, and admit the allowed CIDRs only to the bastion and public load balancer", () => {
        fc.assert(
            fc.property(anyArgs, (args) => {
                const rules = rulesOf(args);
                const doors = rules.filter(({ from }) => from === "allowed").map(({ to }) => to);
                return (
                    rules.every(({ from, to }) => from !== "anybody" && to !== "allowed") &&
                    doors.includes("bastion") === (args.bastion === undefined) &&
                    doors.includes("publicLoadBalancer") === args.isPublic &&
                    doors.every((door) => door === "bastion" || door === "publicLoadBalancer")
                );
            }),
        );
    });

    it("open each port only between the groups that need it", () => {
        const needed = ({ bastion, etcd, cni, isPublic }: RuleArgs): Record<string, string[]> => ({
            "tcp 2379-2380": etcd === "stacked" ? ["controlPlane > controlPlane"] : ["etcd > etcd"],
            "tcp 2379": etcd === "stacked" ? [] : ["controlPlane > etcd", "bastion > etcd"],
            "udp 8472": cni === "flannel" ? all("controlPlane", "worker") : [],
            "tcp 10250": all("controlPlane", "worker"),
            "tcp 6443": [
                "bastion > loadBalancer",
                "controlPlane > loadBalancer",
                "worker > loadBalancer",
                "loadBalancer > controlPlane",
                ...(isPublic ? ["allowed > publicLoadBalancer", "publicLoadBalancer > controlPlane"] : []),
                "controlPlane > controlPlane",
                "worker > controlPlane",
            ],
            "tcp 22": [
                ...(bastion === undefined ? ["allowed > bastion"] : []),
                ...groupsOf({ etcd, cni, isPublic })
                    .filter((group) => ["controlPlane", "worker", "etcd"].includes(group))
                    .map((group) => `bastion > ${group}`),
            ],
            "icmp 3-4": all("controlPlane", "worker"),
        });
        fc.assert(
            fc.property(anyArgs, (args) => {
                const rules = rulesOf(args).filter(({ to }) => to !== "anybody");
                const found = rules.map(short).sort();
                const wanted = Object.entries(needed(args)).flatMap(([ports, ways]) =>
                    ways.map((way) => `${way} ${ports}`),
                );
                assert.deepEqual(found, wanted.sort());
            }),
        );
    });

    it("are unique, and have descriptions that AWS accepts", () => {
        fc.assert(
            fc.property(anyArgs, (args) => {
                const rules = rulesOf(args);
                assert.deepEqual(
                    rules.filter(({ reason }) => !/^[a-zA-Z0-9 ._\-:/()#,@[\]+=&;{}!$*]{10,255}$/.test(reason)),
                    [],
                );
                assert.equal(new Set(rules.map(short)).size, rules.length);
            }),
        );
    });

    it("fit AWS's default of 60 inbound rules per group, with 60 allowed CIDRs and 27 for the ingress", async () => {
        const cidrs = (length: number): string[] => Array.from({ length }, (_, index) => `203.0.113.${index}/32`);
        const engine = await mockPulumi();
        const nodeGroups = ["controlPlane", "worker"] as const;
        const ingress = { isPublic: false, cidrs: cidrs(27), nodes: [], pools: [], nodeGroups };
        const args = { etcd: "external", cni: "cilium", isPublic: true, ingress } as const;

        new AwsSecurityGroups("groups", { ...args, allowedCidrs: cidrs(60), vpcId: "vpc", tags: tagsOf("dev") }, {});

        const groups = (await engine.resources())
            .filter(({ type }) => type.endsWith(":SecurityGroupIngressRule"))
            .map(({ inputs }) => inputs["securityGroupId"]);
        assert.equal(Math.max(...groups.map((group) => groups.filter((other) => other === group).length)), 60);
    });
});

function short({ from, to, protocol, ports }: Rule): string {
    const range = ports === undefined ? [] : [ports[0] === ports[1] ? String(ports[0]) : ports.join("-")];
    return [from, ">", to, protocol, ...range].join(" ");
}

/** The rules that are only in the first list, and those only in the second. */
function difference(one: readonly Rule[], other: readonly Rule[]): [string[], string[]] {
    const [a, b] = [one.map(short), other.map(short)];
    return [a.filter((rule) => !b.includes(rule)), b.filter((rule) => !a.includes(rule))];
}

function all(...groups: readonly string[]): string[] {
    return groups.flatMap((from) => groups.map((to) => `${from} > ${to}`));
}
