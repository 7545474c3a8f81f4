import * as ec2 from "@pulumi/aws/ec2";
import * as pulumi from "@pulumi/pulumi";
import { addressAt, overlap, parseSubnet } from "../../../base/subnet";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { messageOf } from "../../../config/values/readers";

/** The properties of an existing VPC, as reported by AWS. */
export interface VpcInfo {
    readonly cidr: string;
    readonly secondaryCidrs: readonly string[];
    readonly hasDns: boolean;
    /** DNS servers in the VPC's DHCP options other than the Amazon-provided resolver. */
    readonly otherResolvers: readonly string[];
    readonly subnets: Readonly<Record<string, { readonly vpcId: string; readonly zone: string }>>;
}

/** Looks up the existing VPC named in `awsVpc`; undefined if the stack creates its own. */
export async function lookUpVpc({ awsVpc: vpc }: ClusterConfig): Promise<VpcInfo | undefined> {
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
        await pulumi.log.info(`could not check the DNS servers of ${id}: ${messageOf(error)}`);
        return [];
    }
}

/** Reports why the cluster cannot use an existing VPC. */
export function vpcProblems(config: ClusterConfig, seen: VpcInfo | undefined, exists: boolean): string[] {
    const { awsVpc: vpc, awsZones } = config;
    if (!("id" in vpc) || seen === undefined) {
        return [];
    }
    const subnets = [vpc.privateSubnets, vpc.publicSubnets].flatMap((list) =>
        list.map((id, index) => ({ id, wanted: awsZones[index] ?? "", found: seen.subnets[id] })),
    );
    // For an existing cluster, an overlap with a secondary CIDR is only a warning (see `vpcWarnings`), because
    // podSubnet and serviceSubnet can no longer change.
    const networks = [seen.cidr, ...(exists ? [] : seen.secondaryCidrs)];
    return [
        ...overlaps(config, networks).map((what) => `${what} of ${vpc.id}; choose a CIDR outside the VPC`),
        ...(seen.hasDns
            ? []
            : [
                  `awsVpc: ${vpc.id} has DNS support or DNS hostnames disabled, so nodes cannot resolve the API server; enable both`,
              ]),
        ...subnets.flatMap(({ id, wanted, found }) => {
            if (found?.vpcId !== vpc.id) {
                return [`awsVpc: ${id} is not a subnet of ${vpc.id}`];
            }
            return found.zone === wanted
                ? []
                : [
                      `awsVpc: ${id} is in ${found.zone}, but subnets must be in the order of awsZones, so this one must be in ${wanted}`,
                  ];
        }),
    ];
}

/** Warns about settings of an existing VPC that may break the cluster's networking or DNS. */
export function vpcWarnings(config: ClusterConfig, seen: VpcInfo | undefined, exists: boolean): string[] {
    const { awsVpc: vpc } = config;
    if (!("id" in vpc) || seen === undefined) {
        return [];
    }
    if (exists) {
        // For a new cluster, `vpcProblems` reports these overlaps as errors.
        const found = overlaps(config, seen.secondaryCidrs);
        return found.map(
            (what) => `${what} of ${vpc.id}; pods may be unable to reach machines in the overlapping range`,
        );
    }
    return seen.otherResolvers.length === 0
        ? []
        : [
              `awsVpc: machines in ${vpc.id} use ${seen.otherResolvers.join(", ")} for DNS, but only the Amazon-provided resolver ` +
                  "knows the name of the API server; forward queries for that name to the Amazon resolver, or use AmazonProvidedDNS in the DHCP options",
          ];
}

function overlaps({ podSubnet, serviceSubnet }: ClusterConfig, networks: readonly string[]): string[] {
    return Object.entries({ podSubnet, serviceSubnet }).flatMap(([key, cidr]) =>
        networks
            .filter((network) => overlap(parseSubnet(cidr), parseSubnet(network)))
            .map((network) => `${key}: ${cidr} overlaps ${network}`),
    );
}
