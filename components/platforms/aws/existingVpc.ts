import * as ec2 from "@pulumi/aws/ec2";
import * as pulumi from "@pulumi/pulumi";
import { addressAt, overlap, parseSubnet } from "../../../base/subnet";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { messageOf } from "../../../config/values/readers";

/** What AWS says of a VPC that is there. */
export interface VpcSeen {
    readonly cidr: string;
    readonly secondaryCidrs: readonly string[];
    readonly hasDns: boolean;
    /** DNS servers of its DHCP options that are not its own resolver. */
    readonly otherResolvers: readonly string[];
    readonly subnets: Readonly<Record<string, { readonly vpcId: string; readonly zone: string }>>;
}

/** Asks for the VPC that the configuration names, if it names one. */
export async function lookAtVpc({ awsVpc: vpc }: ClusterConfig): Promise<VpcSeen | undefined> {
    if (!("id" in vpc)) {
        return undefined;
    }
    const ids = [...vpc.privateSubnets, ...vpc.publicSubnets];
    const [seen, subnets] = await Promise.all([
        ec2.getVpc({ id: vpc.id }),
        Promise.all(ids.map((id) => ec2.getSubnet({ id }))),
    ]);
    return {
        cidr: seen.cidrBlock,
        secondaryCidrs: seen.cidrBlockAssociations
            .filter(({ cidrBlock, state }) => cidrBlock !== seen.cidrBlock && state.startsWith("associat"))
            .map(({ cidrBlock }) => cidrBlock),
        otherResolvers: await otherResolvers(seen),
        hasDns: seen.enableDnsSupport && seen.enableDnsHostnames,
        subnets: Object.fromEntries(subnets.map(({ id, vpcId, availabilityZone: zone }) => [id, { vpcId, zone }])),
    };
}

async function otherResolvers({ id, cidrBlock, dhcpOptionsId }: ec2.GetVpcResult): Promise<string[]> {
    const own = ["AmazonProvidedDNS", "169.254.169.253", addressAt(parseSubnet(cidrBlock), 2)];
    try {
        const { domainNameServers } = await ec2.getVpcDhcpOptions({ dhcpOptionsId });
        return domainNameServers.filter((server) => !own.includes(server));
    } catch (error) {
        await pulumi.log.info(`the resolvers of ${id} are not checked: ${messageOf(error)}`);
        return [];
    }
}

/** Why a cluster cannot be in a VPC. One that runs can take no other subnets, whatever networks its VPC gets. */
export function vpcProblems(config: ClusterConfig, seen: VpcSeen | undefined, exists: boolean): string[] {
    const { awsVpc: vpc, awsZones } = config;
    if (!("id" in vpc) || seen === undefined) {
        return [];
    }
    const subnets = [vpc.privateSubnets, vpc.publicSubnets].flatMap((list) =>
        list.map((id, index) => ({ id, wanted: awsZones[index] ?? "", found: seen.subnets[id] })),
    );
    const networks = [seen.cidr, ...(exists ? [] : seen.secondaryCidrs)];
    return [
        ...overlaps(config, networks).map((what) => `${what} of ${vpc.id}; choose subnets that are apart`),
        ...(seen.hasDns
            ? []
            : [
                  `awsVpc: ${vpc.id} has DNS support or DNS host names off, and nodes need the name of the API server; turn them on`,
              ]),
        ...subnets.flatMap(({ id, wanted, found }) => {
            if (found?.vpcId !== vpc.id) {
                return [`awsVpc: ${id} is no subnet of ${vpc.id}`];
            }
            return found.zone === wanted
                ? []
                : [`awsVpc: ${id} is in ${found.zone}, and its place in the list is that of ${wanted}`];
        }),
    ];
}

/** What may not work in a VPC, and is no reason to refuse. A cluster that runs has shown that its name resolves. */
export function vpcWarnings(config: ClusterConfig, seen: VpcSeen | undefined, exists: boolean): string[] {
    const { awsVpc: vpc } = config;
    if (!("id" in vpc) || seen === undefined) {
        return [];
    }
    if (exists) {
        const found = overlaps(config, seen.secondaryCidrs);
        return found.map((what) => `${what} of ${vpc.id}; pods may not reach machines there`);
    }
    return seen.otherResolvers.length === 0
        ? []
        : [
              `awsVpc: machines of ${vpc.id} ask ${seen.otherResolvers.join(", ")} for names, and only the VPC's own resolver ` +
                  "knows that of the API server; have it forwarded there, or use AmazonProvidedDNS in the DHCP options",
          ];
}

function overlaps({ podSubnet, serviceSubnet }: ClusterConfig, networks: readonly string[]): string[] {
    return Object.entries({ podSubnet, serviceSubnet }).flatMap(([key, cidr]) =>
        networks
            .filter((network) => overlap(parseSubnet(cidr), parseSubnet(network)))
            .map((network) => `${key}: ${cidr} overlaps ${network}`),
    );
}
