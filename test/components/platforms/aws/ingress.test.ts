import assert from "node:assert/strict";
import * as pulumi from "@pulumi/pulumi";
import { neverRestored } from "../../../../components/changes/restores";
import { permissionsOf } from "../../../../components/platforms/aws/permissions";
import type { IngressEndpoint } from "../../../../components/platforms/platform";
import { createPlatform } from "../../../../components/platforms/platforms";
import { anyVpc, awsOutputs, awsResults, existingBastion, zones } from "../../../support/awsOutputs";
import { configOf, problemsOf } from "../../../support/configOf";
import { newData } from "../../../support/firstUpdate";
import { mockPulumi, type RegisteredResource, valueOf } from "../../../support/mockPulumi";

type Settings = Record<string, unknown>;
interface Stack {
    readonly resources: readonly RegisteredResource[];
    readonly endpoint: IngressEndpoint | undefined;
}

const base = {
    platform: "aws",
    awsZones: zones.slice(0, 2),
    awsAllowedCidrs: ["203.0.113.7/32"],
    controlPlaneNodes: 1,
    workerNodes: 1,
    ingress: "traefik",
};
const open = { awsPublicIngress: true, awsIngressCidrs: ["0.0.0.0/0"] };
const autoscaling = { min: 1, max: 3 };
const taints = ["dedicated=yes:NoSchedule"];
const workerPools = { web: { autoscaling }, gpu: { autoscaling, taints }, db: { count: 1, taints } };
const privateVpc = { id: "vpc-1a", privateSubnets: ["subnet-1a", "subnet-1b"] };

describe("ingress on platform aws", () => {
    let internal: Stack;
    let external: Stack;

    before(async () => {
        internal = await make({ workerPools });
        external = await make(open);
    });

    it("is internal by default, and trusts only the load balancer's subnets", () => {
        assert.deepEqual(inputs(internal, "LoadBalancer", "internal", "enableCrossZoneLoadBalancing", "subnets"), [
            [true, true, subnets("private")],
        ]);
        assert.deepEqual(internal.endpoint, {
            address: "machines-apps.elb.example.com",
            proxies: ["10.0.0.0/18", "10.0.64.0/18"],
        });
    });

    it("can be public while the API is private", () => {
        assert.deepEqual(inputs(external, "LoadBalancer", "internal", "subnets"), [[false, subnets("public")]]);
        assert.deepEqual(external.endpoint?.proxies, ["10.0.192.0/20", "10.0.208.0/20"]);
        assert.ok(!external.resources.some(({ name }) => name === "machines-api-public"));
    });

    it("forwards 80 and 443 to the node ports with the PROXY protocol", () => {
        assert.deepEqual(
            inputs(internal, "Listener", "port", "defaultActions"),
            [443, 80].map((port) => [
                port,
                [{ type: "forward", targetGroupArn: `arn of targets machines-apps-${port}` }],
            ]),
        );
        assert.deepEqual(inputs(internal, "TargetGroup", "port", "proxyProtocolV2", "preserveClientIp"), [
            [30071, true, "false"],
            [30070, true, "false"],
        ]);
    });

    it("checks the health port, and keeps the connections of a stopping Traefik", () => {
        const expected = [
            {
                protocol: "HTTP",
                path: "/ping",
                port: "30072",
                matcher: "200",
                interval: 5,
                timeout: 3,
                healthyThreshold: 2,
                unhealthyThreshold: 2,
            },
            [{ enableUnhealthyConnectionTermination: false, unhealthyDrainingInterval: 60 }],
        ];
        assert.deepEqual(inputs(internal, "TargetGroup", "healthCheck", "targetHealthStates"), [expected, expected]);
    });

    it("has separate target groups when public, with names that AWS accepts", () => {
        const names = [internal, external].flatMap((stack) => ofType(stack, "TargetGroup")).map(({ name }) => name);
        assert.equal(new Set(names).size, 4);
        assert.ok(names.every((name) => `${name}-0123456`.length <= 32));
    });

    it("targets only untainted machines and pools", () => {
        assert.deepEqual(inputs(internal, "TargetGroupAttachment", "targetId", "port"), [
            ["machines-worker-1-id", 30071],
            ["machines-worker-1-id", 30070],
        ]);
        assert.deepEqual(
            inputs(internal, "Attachment", "autoscalingGroupName", "lbTargetGroupArn"),
            [443, 80].map((port) => [`${configOf(base).clusterName}-web`, `arn of targets machines-apps-${port}`]),
        );
    });

    it("admits only the cluster and its bastion by default", () => {
        assert.deepEqual(
            rules(internal, /to-ingress/),
            ["bastion", "control-plane", "worker"].flatMap((from) =>
                [443, 80].map((port) => `${from}-to-ingress-tcp-${port}`),
            ),
        );
    });

    it("opens the listeners to awsIngressCidrs, and the node ports to the load balancer", () => {
        assert.deepEqual(rules(external, /ingress|0\.0\.0\.0/), [
            ...[443, 80].map((port) => `allowed-to-public-ingress-tcp-${port}-0.0.0.0/0`),
            ...["30070", "30070-out", "30071", "30071-out", "30072", "30072-out"].map(
                (end) => `public-ingress-to-worker-tcp-${end}`,
            ),
        ]);
    });

    it("reaches control planes that accept pods", async () => {
        const stack = await make({ workerNodes: 0, controlPlaneTaints: [] });
        assert.deepEqual(rules(stack, /30070$/), ["ingress-to-control-plane-tcp-30070"]);
        assert.equal(ofType(stack, "TargetGroupAttachment").length, 2);
    });

    it("looks up the subnets of an existing VPC", async () => {
        const { endpoint } = await make({
            ...open,
            awsVpc: { ...privateVpc, publicSubnets: ["subnet-2a", "subnet-2b"] },
        });
        assert.deepEqual(endpoint?.proxies, ["10.9.42.0/24", "10.9.43.0/24"]);
    });

    it("has no duplicate rule for the CIDR of an existing bastion", async () => {
        const awsBastion = { ...existingBastion.awsBastion, from: "10.9.0.0/24" };
        const stack = await make({
            ...existingBastion,
            awsBastion,
            awsVpc: privateVpc,
            awsIngressCidrs: [awsBastion.from],
        });
        assert.deepEqual(rules(stack, /(allowed|bastion)-to-ingress-tcp-80/), ["bastion-to-ingress-tcp-80"]);
        assert.deepEqual(stack.endpoint?.proxies, ["10.9.26.0/24", "10.9.27.0/24"]);
    });

    it("only adds resources, and none while it is off", async () => {
        const off = await make({ ...open, workerPools, ingress: "none" });
        const byUrn = (all: readonly RegisteredResource[]): Settings =>
            Object.fromEntries(all.map((each) => [each.urn, each.inputs]));
        assert.equal(off.endpoint, undefined);
        assert.deepEqual(
            byUrn(off.resources),
            byUrn(internal.resources.filter(({ name }) => !/apps|ingress/.test(name))),
        );
    });

    it("needs the permission to attach only for untainted pools", () => {
        const needs = (given: Settings): boolean =>
            permissionsOf(configOf({ ...base, ...given })).some(({ type }) => type === "aws:autoscaling/attachment");
        assert.deepEqual(
            [{ workerPools }, { workerPools: { gpu: workerPools.gpu } }, { workerPools, ingress: "none" }].map(needs),
            [true, false, false],
        );
    });

    const refused: [string, Settings, RegExp][] = [
        ["a public ingress without CIDRs", { awsPublicIngress: true }, /^awsIngressCidrs: is empty/],
        ["a malformed CIDR", { awsIngressCidrs: ["office"] }, /^awsIngressCidrs: "office" is not an IPv4 CIDR/],
        ["a repeated CIDR", { awsIngressCidrs: ["10.0.0.0/8", "10.0.0.0/8"] }, /more than once/],
        ["missing public subnets", { ...open, ...existingBastion, awsVpc: privateVpc }, /^awsVpc: publicSubnets: 0/],
        ["MetalLB", { loadBalancerAddresses: ["10.0.0.200-10.0.0.210"] }, /^loadBalancerAddresses: .*ARP.*traefik/],
    ];
    for (const [title, given, expected] of refused) {
        it(`refuses ${title} with one error`, () => {
            const [problem = "", ...others] = problemsOf({ ...base, ...given });
            assert.match(problem, expected);
            assert.deepEqual(others, []);
        });
    }
});

async function make(given: Settings): Promise<Stack> {
    const engine = await mockPulumi({ outputs: awsOutputs, results: awsResults(anyVpc) });
    const records = { hosts: {}, generations: {}, restore: neverRestored };
    const { ingress, makeSelfJoining } = await createPlatform(configOf({ ...base, ...given }), records, newData());
    makeSelfJoining?.(() => pulumi.output({ text: "user data", intent: "1" }), []);
    return {
        resources: await engine.resources(),
        endpoint: ingress === undefined ? undefined : await valueOf(ingress),
    };
}

function ofType({ resources }: Stack, kind: string): RegisteredResource[] {
    return resources.filter(({ type, name }) => type.endsWith(`:${kind}`) && name.startsWith("machines-apps"));
}

function inputs(stack: Stack, kind: string, ...fields: string[]): unknown[][] {
    return ofType(stack, kind).map((resource) => fields.map((field) => resource.inputs[field]));
}

function rules({ resources }: Stack, pattern: RegExp): string[] {
    return resources
        .filter(({ type, name }) => type.endsWith("gressRule") && pattern.test(name))
        .map(({ name }) => name.replace("machines-allow-", ""));
}

function subnets(side: string): string[] {
    return base.awsZones.map((zone) => `machines-network-${side}-${zone}-id`);
}
