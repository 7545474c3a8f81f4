import { getAvailabilityZones } from "@pulumi/aws/getAvailabilityZones";
import { getRegion } from "@pulumi/aws/getRegion";
import * as ec2 from "@pulumi/aws/ec2";
import * as servicequotas from "@pulumi/aws/servicequotas";
import * as ssm from "@pulumi/aws/ssm";
import * as pulumi from "@pulumi/pulumi";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { messageOf } from "../../../config/values/readers";
import { lookUpVpc, vpcProblems, type VpcInfo } from "./existingVpc";
import { imageParameter } from "./images";
import type { AwsMachineSpec, AwsPoolSpec } from "./plan";

/** The properties of an instance type, as reported by AWS. */
export interface InstanceTypeInfo {
    readonly vcpus: number;
    readonly memoryMebibytes: number;
    /** The supported CPU architectures, under their AWS names: arm64, x86_64. */
    readonly architectures: readonly string[];
    /** "nitro", "xen", or empty for bare metal. */
    readonly hypervisor: string;
    /** The zones that offer this type. */
    readonly zones: readonly string[];
}

/** The results of the AWS lookups that run before any resource is created. */
export interface AwsInfo {
    readonly region: string;
    /** The region's available zones. */
    readonly zones: readonly string[];
    readonly types: Readonly<Record<string, InstanceTypeInfo>>;
    /** The account's vCPU quota for standard instances in this region; undefined if it could not be read. */
    readonly vcpuQuota?: number;
    /** The existing VPC, if `awsVpc` names one. */
    readonly vpc?: VpcInfo;
    /** The AMI id for new instances. */
    readonly image: string;
}

/**
 * Matches the instance families that count against the vCPU quota for standard instances. Other families have separate
 * quotas.
 */
const standardType = /^[acdhimrtz]\d/;
const standardQuota = { serviceCode: "ec2", quotaCode: "L-1216C47A" };
const quotaSeconds = 30;
const needs = {
    "control-plane": { vcpus: 2, memoryMebibytes: 1700 },
    worker: { vcpus: 1, memoryMebibytes: 900 },
} as const;

/** The instances and pools that the configuration requests. */
export interface RequestedInstances {
    readonly machines: readonly AwsMachineSpec[];
    /** Autoscaling pools. Their instances can be in any zone, and their number is not known in advance. */
    readonly pools: readonly AwsPoolSpec[];
}

/** Looks up the region, zones, instance types, quota, VPC and AMI. Read-only. */
export async function lookUpAws(config: ClusterConfig, { machines, pools }: RequestedInstances): Promise<AwsInfo> {
    const [region, zones, types, quota, vpc, image] = await Promise.all([
        getRegion({}),
        getAvailabilityZones({ state: "available" }),
        lookUpInstanceTypes([...new Set([...machines, ...pools].map(({ instanceType }) => instanceType))]),
        lookUpQuota(),
        lookUpVpc(config),
        newestImage(config),
    ]);
    return {
        region: region.region,
        zones: zones.names,
        types,
        image,
        ...(quota === undefined ? {} : { vcpuQuota: quota }),
        ...(vpc === undefined ? {} : { vpc }),
    };
}

async function lookUpInstanceTypes(names: readonly string[]): Promise<Record<string, InstanceTypeInfo>> {
    const { instanceTypes, locations } = await ec2.getInstanceTypeOfferings({
        locationType: "availability-zone",
        filters: [{ name: "instance-type", values: [...names] }],
    });
    // `instanceTypes` and `locations` are parallel arrays.
    const zonesOf = (name: string) => locations.filter((_, index) => instanceTypes[index] === name);
    const offered = names.filter((name) => instanceTypes.includes(name));
    const entries = offered.map(async (instanceType): Promise<[string, InstanceTypeInfo]> => {
        const seen = await ec2.getInstanceType({ instanceType });
        return [
            instanceType,
            {
                vcpus: seen.defaultVcpus,
                memoryMebibytes: seen.memorySize,
                architectures: seen.supportedArchitectures,
                hypervisor: seen.hypervisor,
                zones: zonesOf(instanceType),
            },
        ];
    });
    return Object.fromEntries(await Promise.all(entries));
}

/** Reads the account's vCPU quota. Returns undefined on failure, so that the cluster can still be created. */
async function lookUpQuota(): Promise<number | undefined> {
    // The timeout only stops the wait. The AWS call cannot be cancelled, and keeps this process alive until it returns.
    const silence =
        `Service Quotas did not respond in ${quotaSeconds} s; Pulumi continues, but cannot exit ` +
        "until the AWS provider stops retrying (lower aws:maxRetries to shorten the wait)";
    let timer: NodeJS.Timeout | undefined;
    const late = new Promise<never>((_, reject) => {
        timer = setTimeout(reject, quotaSeconds * 1000, new Error(silence));
    });
    try {
        return (await Promise.race([servicequotas.getServiceQuota(standardQuota), late])).value;
    } catch (error) {
        await pulumi.log.info(`could not check the vCPU quota: ${messageOf(error)}`);
        return undefined;
    } finally {
        clearTimeout(timer);
    }
}

async function newestImage({ awsImage, awsArchitecture }: ClusterConfig): Promise<string> {
    const name = imageParameter(awsImage, awsArchitecture);
    return name === undefined ? awsImage : (await ssm.getParameter({ name })).value;
}

/** Checks the configuration against the AWS lookups. `exists` is true if the cluster has already been created. */
export function awsProblems(config: ClusterConfig, asked: RequestedInstances, seen: AwsInfo, exists = false): string[] {
    return [
        ...config.awsZones
            .filter((zone) => !seen.zones.includes(zone))
            .map((zone) => `awsZones: ${zone} is not a zone of ${seen.region}; choose from ${seen.zones.join(", ")}`),
        ...typeProblems(config, placesOf(config, asked), seen),
        ...quotaProblems(asked.machines, seen),
        ...vpcProblems(config, seen.vpc, exists),
    ];
}

/** A zone in which a pool has, or may launch, an instance. */
type Place = Pick<AwsMachineSpec, "pool" | "role" | "instanceType" | "zone">;

function placesOf({ awsZones }: ClusterConfig, { machines, pools }: RequestedInstances): Place[] {
    const anywhere = pools.flatMap(({ name: pool, instanceType }) =>
        awsZones.map((zone): Place => ({ pool, role: "worker", instanceType, zone })),
    );
    return [...machines, ...anywhere];
}

function typeProblems({ awsArchitecture, awsZones }: ClusterConfig, places: readonly Place[], seen: AwsInfo): string[] {
    const architecture = awsArchitecture === "amd64" ? "x86_64" : "arm64";
    const pools = [...new Map(places.map((place) => [place.pool, place])).values()];
    return pools.flatMap(({ pool, role, instanceType }) => {
        const key = `awsMachines: ${pool}: ${instanceType}`;
        const type = seen.types[instanceType];
        if (type === undefined) {
            return [`${key} is not offered in ${seen.region}; choose another type`];
        }
        const used = new Set(places.filter((place) => place.pool === pool).map(({ zone }) => zone));
        const without = awsZones.filter((zone) => used.has(zone) && !type.zones.includes(zone));
        const need = role === "control-plane" ? needs["control-plane"] : needs.worker;
        return [
            ...(without.length > 0
                ? [`${key} is not offered in ${without.join(", ")}; choose another type or other zones`]
                : []),
            ...(type.architectures.includes(architecture)
                ? []
                : [
                      `${key} supports ${type.architectures.join(", ")}, ` +
                          `but awsArchitecture is ${awsArchitecture}; change one of them`,
                  ]),
            ...(type.hypervisor === "xen" && ["control-plane", "etcd"].includes(role)
                ? [
                      `${key} runs on Xen, where the boot script cannot find the EBS volume for etcd; use a Nitro type, such as t3.medium`,
                  ]
                : []),
            ...(type.vcpus < need.vcpus || type.memoryMebibytes < need.memoryMebibytes
                ? [
                      `${key} has ${type.vcpus} vCPU and ${type.memoryMebibytes} MiB; ` +
                          `a ${role} needs ${need.vcpus} vCPU and ${need.memoryMebibytes} MiB`,
                  ]
                : []),
        ];
    });
}

function quotaProblems(specs: readonly AwsMachineSpec[], { types, vcpuQuota, region }: AwsInfo): string[] {
    const counted = specs.filter(({ isSpot, instanceType }) => !isSpot && standardType.test(instanceType));
    const needed = counted.reduce((sum, { instanceType }) => sum + (types[instanceType]?.vcpus ?? 0), 0);
    return vcpuQuota !== undefined && needed > vcpuQuota
        ? [
              `the machines need ${needed} vCPUs, but this account has a quota of ${vcpuQuota} for standard instances in ${region}; ` +
                  `ask AWS to raise the quota ${standardQuota.quotaCode}, or use fewer or smaller machines`,
          ]
        : [];
}
