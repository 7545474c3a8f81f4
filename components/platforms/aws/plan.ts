import type { AwsMachineSettings } from "./settings";
import type { ClusterConfig } from "../../../config/clusterConfig";
import type { Architecture } from "../../../base/software";
import { etcdNames } from "../../../config/rules/etcd";
import { type AutoscalingPool, autoscalingPools, poolsOf } from "../../../config/pools";
import { addressAt, parseSubnet, size } from "../../../base/subnet";
import type { Role } from "../../machine/machine";

/** The subnet CIDRs of one availability zone. */
export interface ZoneSubnets {
    readonly zone: string;
    /** The subnet of the machines. Their egress goes through a NAT gateway. */
    readonly privateCidr: string;
    /** The subnet of the bastion, NAT gateways and internet-facing load balancers. */
    readonly publicCidr: string;
}

/** The maximum number of zones that the subnet layout supports. */
export const zoneLimit = 3;
/** The number of addresses that AWS reserves in each subnet. */
const reservedAddresses = 5;

/**
 * Gives each zone a private and a public subnet. Appending a zone does not move existing subnets.
 * Example: a /16 VPC splits into four /18 blocks. The first three are the private subnets, one per zone. The fourth
 * holds the public subnets, one /20 per zone.
 */
export function planSubnets(vpcCidr: string, zones: readonly string[]): ZoneSubnets[] {
    const vpc = parseSubnet(vpcCidr);
    const quarter = size(vpc) / 4;
    return zones.map((zone, index) => ({
        zone,
        privateCidr: `${addressAt(vpc, quarter * index)}/${vpc.prefix + 2}`,
        publicCidr: `${addressAt(vpc, quarter * zoneLimit + (quarter / 4) * index)}/${vpc.prefix + 4}`,
    }));
}

/** The number of usable addresses in one zone's private subnet. */
export function zoneCapacity(vpcCidr: string): number {
    return size(parseSubnet(vpcCidr)) / 4 - reservedAddresses;
}

/**
 * Assigns a zone round-robin by the number at the end of the machine's name. This spreads control planes evenly, and
 * adding or removing a machine never moves another.
 */
export function zoneOf(machine: string, zones: readonly string[]): string {
    const number = Number(/-([1-9]\d*)$/.exec(machine)?.[1]);
    const zone = zones[(number - 1) % zones.length];
    if (zone === undefined) {
        throw new Error(`${machine} does not end in a number, so its zone cannot be derived`);
    }
    return zone;
}

/** The desired state of an EC2 instance. */
export interface AwsMachineSpec {
    readonly name: string;
    readonly role: Role;
    readonly pool: string;
    readonly zone: string;
    readonly instanceType: string;
    readonly diskGibibytes: number;
    readonly isSpot: boolean;
    /**
     * How many times the user has requested a replacement of this machine through the config key `replace`. Pulumi
     * replaces the instance when this number changes.
     */
    readonly generation: number;
}

/** The desired state of an autoscaling pool. */
export interface AwsPoolSpec extends AutoscalingPool {
    readonly instanceType: string;
    readonly diskGibibytes: number;
    readonly isSpot: boolean;
}

/** The instance type and whether it is spot, as one string. Changing either requires a new instance. */
export function kindOfInstance({ instanceType, isSpot }: Pick<AwsMachineSpec, "instanceType" | "isSpot">): string {
    return isSpot ? `${instanceType} spot` : instanceType;
}

const defaultDisk = 40;
const smallTypes: Readonly<Record<Architecture, { node: string; other: string }>> = {
    // `other` is the instance type for external etcd and the bastion. A smaller type would not do, because the bastion
    // runs many kubectl processes in parallel during `pulumi up`.
    arm64: { node: "t4g.medium", other: "t4g.small" },
    amd64: { node: "t3.medium", other: "t3.small" },
};

/** The specs of the external etcd machines and of all nodes in fixed-size pools. */
export function nodeSpecs(config: ClusterConfig, generations: Readonly<Record<string, number>>): AwsMachineSpec[] {
    const etcd = { name: "etcd", role: "etcd", nodes: etcdNames(config) } as const;
    return [etcd, ...poolsOf(config)].flatMap(({ name: pool, role, nodes }) =>
        nodes.map((name) => specOf(config, { name, role, pool, zone: zoneOf(name, config.awsZones), generations })),
    );
}

export function poolSpecs(config: ClusterConfig): AwsPoolSpec[] {
    return autoscalingPools(config).map((pool) => {
        const { name } = pool;
        const machine = specOf(config, { name, role: "worker", pool: name, zone: "", generations: {} });
        const { instanceType, diskGibibytes, isSpot } = machine;
        return { ...pool, instanceType, diskGibibytes, isSpot };
    });
}

/** The spec of the bastion, which is placed in the first zone. */
export function bastionSpec(config: ClusterConfig, generations: Readonly<Record<string, number>>): AwsMachineSpec {
    const [zone = ""] = config.awsZones;
    return specOf(config, { name: "bastion", role: "bastion", pool: "bastion", zone, generations });
}

function specOf(
    { awsArchitecture, awsMachines }: ClusterConfig,
    {
        generations,
        ...place
    }: Pick<AwsMachineSpec, "name" | "role" | "pool" | "zone"> & {
        readonly generations: Readonly<Record<string, number>>;
    },
): AwsMachineSpec {
    const own: AwsMachineSettings | undefined = awsMachines[place.pool];
    const small = smallTypes[awsArchitecture];
    return {
        ...place,
        instanceType: own?.type ?? (place.role === "bastion" || place.role === "etcd" ? small.other : small.node),
        diskGibibytes: own?.disk ?? (place.role === "bastion" ? 16 : defaultDisk),
        isSpot: own?.spot ?? false,
        generation: generations[place.name] ?? 0,
    };
}
