import assert from "node:assert/strict";
import { mock } from "node:test";
import { bastionSpec, nodeSpecs, poolSpecs } from "../../../../components/platforms/aws/plan";
import {
    type RequestedInstances,
    awsProblems,
    type AwsInfo,
    lookUpAws,
    type InstanceTypeInfo,
} from "../../../../components/platforms/aws/preflight";
import { awsResults, zones } from "../../../support/awsOutputs";
import { configOf } from "../../../support/configOf";
import { mockPulumi } from "../../../support/mockPulumi";

const autoscaling = { min: 0, max: 50 };
const type: InstanceTypeInfo = {
    vcpus: 2,
    memoryMebibytes: 4096,
    architectures: ["arm64"],
    hypervisor: "nitro",
    zones,
};
const seen: AwsInfo = {
    region: "eu-central-1",
    zones,
    types: { "t4g.medium": type, "t4g.small": type },
    vcpuQuota: 64,
    image: "ami-1a",
};
const vpcSeen = {
    cidr: "10.9.0.0/16",
    secondaryCidrs: [],
    hasDns: true,
    otherResolvers: [],
    subnets: {
        "subnet-1a": { vpcId: "vpc-1a", zone: zones[0] ?? "" },
        "subnet-1b": { vpcId: "vpc-1a", zone: zones[1] ?? "" },
    },
};
const existing = {
    awsZones: zones.slice(0, 2),
    awsVpc: { id: "vpc-1a", privateSubnets: ["subnet-1a", "subnet-1b"], publicSubnets: ["subnet-1a", "subnet-1b"] },
};

describe("the AWS preflight check reports", () => {
    const cases: { title: string; given?: Record<string, unknown>; seen: Partial<AwsInfo>; expected: string[] }[] = [
        { title: "nothing when all requirements are met", seen: {}, expected: [] },
        { title: "nothing for a suitable existing VPC", given: existing, seen: { vpc: vpcSeen }, expected: [] },
        {
            title: "a zone of another region",
            given: { awsZones: ["eu-west-1a", "eu-central-1b"] },
            seen: {},
            expected: [
                "awsZones: eu-west-1a is not a zone of eu-central-1; choose from eu-central-1a, eu-central-1b, eu-central-1c",
                "awsMachines: control-plane: t4g.medium is not offered in eu-west-1a; choose another type or other zones",
                "awsMachines: worker: t4g.medium is not offered in eu-west-1a; choose another type or other zones",
                "awsMachines: bastion: t4g.small is not offered in eu-west-1a; choose another type or other zones",
            ],
        },
        {
            title: "an instance type that is not offered in a machine's zone",
            seen: { types: { ...seen.types, "t4g.medium": { ...type, zones: zones.slice(0, 2) } } },
            expected: [
                "awsMachines: control-plane: t4g.medium is not offered in eu-central-1c; choose another type or other zones",
            ],
        },
        {
            title: "a Xen instance type for machines that run etcd",
            seen: { types: { ...seen.types, "t4g.medium": { ...type, hypervisor: "xen" } } },
            expected: [
                "awsMachines: control-plane: t4g.medium runs on Xen, where the boot script cannot find the EBS volume for etcd; " +
                    "use a Nitro type, such as t3.medium",
            ],
        },
        {
            title: "an instance type that is not offered in the region",
            given: { awsMachines: { worker: { type: "m99g.large" } } },
            seen: {},
            expected: ["awsMachines: worker: m99g.large is not offered in eu-central-1; choose another type"],
        },
        {
            title: "an instance type with the wrong architecture",
            given: { awsMachines: { worker: { type: "m7i.large" } } },
            seen: { types: { ...seen.types, "m7i.large": { ...type, architectures: ["x86_64"] } } },
            expected: [
                "awsMachines: worker: m7i.large supports x86_64, but awsArchitecture is arm64; change one of them",
            ],
        },
        {
            title: "an autoscaling pool's instance type that is missing in any zone or has the wrong architecture",
            given: {
                workerPools: { batch: { autoscaling }, gpu: { autoscaling }, none: { autoscaling } },
                awsMachines: { batch: { type: "m8g.large" }, gpu: { type: "g6.xlarge" }, none: { type: "m99g.large" } },
            },
            seen: {
                types: {
                    ...seen.types,
                    "m8g.large": { ...type, zones: zones.slice(0, 2) },
                    "g6.xlarge": { ...type, architectures: ["x86_64"] },
                },
            },
            expected: [
                "awsMachines: batch: m8g.large is not offered in eu-central-1c; choose another type or other zones",
                "awsMachines: gpu: g6.xlarge supports x86_64, but awsArchitecture is arm64; change one of them",
                "awsMachines: none: m99g.large is not offered in eu-central-1; choose another type",
            ],
        },
        {
            title: "no vCPU quota error for autoscaling pools, whose size is unknown",
            given: { workerPools: { batch: { autoscaling } } },
            seen: { vcpuQuota: 12 },
            expected: [],
        },
        {
            title: "a control plane that is too small",
            given: { awsMachines: { "control-plane": { type: "t4g.micro" } } },
            seen: { types: { ...seen.types, "t4g.micro": { ...type, vcpus: 1, memoryMebibytes: 1024 } } },
            expected: [
                "awsMachines: control-plane: t4g.micro has 1 vCPU and 1024 MiB; a control-plane needs 2 vCPU and 1700 MiB",
            ],
        },
        {
            title: "an exceeded vCPU quota",
            seen: { vcpuQuota: 10 },
            expected: [
                "the machines need 12 vCPUs, but this account has a quota of 10 for standard instances in eu-central-1; " +
                    "ask AWS to raise the quota L-1216C47A, or use fewer or smaller machines",
            ],
        },
        {
            title: "no vCPU quota error for spot instances, which have a separate quota",
            given: { awsMachines: { worker: { spot: true } } },
            seen: { vcpuQuota: 8 },
            expected: [],
        },
        {
            title: "a VPC that overlaps the pod subnet and has DNS disabled",
            given: existing,
            seen: { vpc: { ...vpcSeen, cidr: "10.244.0.0/20", hasDns: false } },
            expected: [
                "podSubnet: 10.244.0.0/16 overlaps 10.244.0.0/20 of vpc-1a; choose a CIDR outside the VPC",
                "awsVpc: vpc-1a has DNS support or DNS hostnames disabled, so nodes cannot resolve the API server; enable both",
            ],
        },
        {
            title: "subnets of another VPC or zone",
            given: { ...existing, awsVpc: { ...existing.awsVpc, publicSubnets: ["subnet-1b", "subnet-2b"] } },
            seen: {
                vpc: {
                    ...vpcSeen,
                    subnets: { ...vpcSeen.subnets, "subnet-2b": { vpcId: "vpc-2b", zone: zones[1] ?? "" } },
                },
            },
            expected: [
                "awsVpc: subnet-1b is in eu-central-1b, but subnets must be in the order of awsZones, so this one must be in eu-central-1a",
                "awsVpc: subnet-2b is not a subnet of vpc-1a",
            ],
        },
    ];

    for (const { title, given, seen: changed, expected } of cases) {
        it(title, () => {
            const config = aws(given);

            assert.deepEqual(awsProblems(config, askedOf(config), { ...seen, ...changed }), expected);
        });
    }
});

describe("lookUpAws", () => {
    it("looks up the zones, instance types, quota and image for the configuration", async () => {
        await mockPulumi({ results: awsResults() });
        const config = aws({ awsImage: "ubuntu-24.04" });

        const found = await lookUpAws(config, askedOf(config));

        assert.deepEqual(found, {
            region: "eu-central-1",
            zones,
            types: { "t4g.medium": type, "t4g.small": type },
            vcpuQuota: 64,
            image: "newest of /aws/service/canonical/ubuntu/server/24.04/stable/current/arm64/hvm/ebs-gp3/ami-id",
        });
    });

    it("also looks up the instance types of autoscaling pools", async () => {
        await mockPulumi({ results: awsResults() });
        const config = aws({ workerPools: { batch: { autoscaling } }, awsMachines: { batch: { type: "m7g.large" } } });

        const { types } = await lookUpAws(config, askedOf(config));

        assert.deepEqual(Object.keys(types).sort(), ["m7g.large", "t4g.medium", "t4g.small"]);
    });

    it("accepts an AMI ID, and omits the quota if access to it is denied", async () => {
        const refused = () => {
            throw new Error("AccessDenied");
        };
        await mockPulumi({ results: awsResults({ "aws:servicequotas/getServiceQuota:getServiceQuota": refused }) });
        const config = aws({ awsImage: "ami-0a1b" });

        const { image, vcpuQuota } = await lookUpAws(config, askedOf(config));

        assert.deepEqual([image, vcpuQuota], ["ami-0a1b", undefined]);
    });

    it("continues without the quota if its lookup times out", async () => {
        const late = () => {
            mock.timers.tick(30_000);
            return { value: 64 };
        };
        await mockPulumi({ results: awsResults({ "aws:servicequotas/getServiceQuota:getServiceQuota": late }) });
        mock.timers.enable({ apis: ["setTimeout"] });

        const { vcpuQuota } = await lookUpAws(aws(), askedOf(aws())).finally(() => {
            mock.timers.reset();
        });

        assert.equal(vcpuQuota, undefined);
    });

    it("skips an instance type that no zone offers", async () => {
        await mockPulumi({
            results: awsResults({
                "aws:ec2/getInstanceTypeOfferings:getInstanceTypeOfferings": () => ({
                    instanceTypes: [],
                    locations: [],
                }),
            }),
        });
        const config = aws();

        assert.deepEqual((await lookUpAws(config, askedOf(config))).types, {});
    });
});

function aws(given: Record<string, unknown> = {}) {
    return configOf({ platform: "aws", awsZones: zones, awsAllowedCidrs: ["203.0.113.7/32"], ...given });
}

function askedOf(config: ReturnType<typeof aws>): RequestedInstances {
    return { machines: [...nodeSpecs(config, {}), bastionSpec(config, {})], pools: poolSpecs(config) };
}
