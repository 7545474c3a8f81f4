import { bastionSpec, kindOfInstance, nodeSpecs } from "./plan";
import { kubeletAddons, needsPublicSubnets } from "./rules";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { type Effect, effectOn } from "../../../config/effects";
import { poolOfName } from "../../../config/pools";
import { differs, type PlatformChanges, type PlatformFacts } from "../platformDefinition";

/** The AWS settings that are saved as a stack output, so that the next `pulumi up` can detect changes. */
export interface AwsFacts extends PlatformFacts {
    readonly awsVpc?: string;
    readonly awsZones?: string;
    /** The ids of the private subnets, if the cluster uses an existing VPC. */
    readonly awsPrivateSubnets?: string;
    /** The ids of the public subnets, if the cluster uses an existing VPC and needs public subnets. */
    readonly awsPublicSubnets?: string;
    readonly awsPublicEndpoint?: boolean;
    /** The enabled addons that set kubelet flags, such as "cloud-controller, ecr", or "none". */
    readonly awsAddons?: string;
    /** Root volume size of each machine, in GiB. */
    readonly disks?: Readonly<Record<string, number>>;
}

export function awsFacts(config: ClusterConfig): AwsFacts {
    const { awsVpc: vpc, awsZones, awsPublicEndpoint, awsBastion } = config;
    const machines = [...nodeSpecs(config, {}), ...(awsBastion === undefined ? [bastionSpec(config, {})] : [])];
    return {
        ...("id" in vpc
            ? {
                  awsVpc: vpc.id,
                  awsPrivateSubnets: vpc.privateSubnets.join(", "),
                  ...(needsPublicSubnets(config) ? { awsPublicSubnets: vpc.publicSubnets.join(", ") } : {}),
              }
            : { awsVpc: vpc.cidr }),
        awsZones: awsZones.join(", "),
        awsPublicEndpoint,
        sizes: Object.fromEntries(machines.map((machine) => [machine.name, kindOfInstance(machine)])),
        awsAddons: kubeletAddons(config).join(", ") || "none",
        disks: Object.fromEntries(machines.map(({ name, diskGibibytes }) => [name, diskGibibytes])),
        adminLogin: awsBastion === undefined ? "made" : `${awsBastion.user}@${awsBastion.host} ${awsBastion.hostKey}`,
    };
}

export function awsChanges(before: AwsFacts, after: AwsFacts, replaced: readonly string[]): PlatformChanges {
    const disks = changedDisks(before, after, replaced);
    return {
        refusals: [...subnetRules(before, after), ...diskRules(disks)],
        operatorKeys: differs("awsPublicEndpoint", before, after) ? ["awsPublicEndpoint"] : [],
        effects: diskEffects(disks),
    };
}

function subnetRules(before: AwsFacts, after: AwsFacts): string[] {
    // Compare the subnets only if the VPC and zones are unchanged. Another rule reports changes to those.
    return before.awsVpc === after.awsVpc && before.awsZones === after.awsZones
        ? [
              ...subnetProblem("privateSubnets", before.awsPrivateSubnets, after.awsPrivateSubnets),
              ...subnetProblem("publicSubnets", before.awsPublicSubnets, after.awsPublicSubnets),
          ]
        : [];
}

/** Refuses to move the cluster to other subnets, because that would replace all machines at once. */
function subnetProblem(field: string, before: string | undefined, after: string | undefined): string[] {
    // `before` or `after` is undefined when the cluster starts or stops using public subnets, which is allowed.
    return before === undefined || after === undefined || before === after
        ? []
        : [
              `awsVpc: ${field}: cannot change from ${before} to ${after}, because machines and load balancers use the current subnets; ` +
                  "restore the previous subnets, or create a second stack and move the workloads",
          ];
}

function diskRules(disks: readonly ChangedDisk[]): string[] {
    return disks
        .filter(({ from, to }) => to < from)
        .map(
            ({ pool, names, from, to }) =>
                `awsMachines: ${pool}: disk: cannot change from ${from} GiB to ${to}, because the volumes of ${names.join(", ")} cannot shrink; ` +
                'restore the previous value, or add these machines to the "replace" list in the same edit, ' +
                "which deletes all data on their disks",
        );
}

/** Tells the user which machines will have their root volume enlarged in place. */
function diskEffects(disks: readonly ChangedDisk[]): Effect[] {
    return disks
        .filter(({ from, to }) => to > from)
        .flatMap(({ names, to }) =>
            effectOn(names, `the disk grows to ${to} GiB, and its file system grows at the next boot`, "awsMachines"),
        );
}

interface ChangedDisk {
    readonly pool: string;
    /** The machines whose root volume changes size. Excludes machines being replaced, since they get new volumes. */
    readonly names: readonly string[];
    /** Old and new size in GiB. */
    readonly from: number;
    readonly to: number;
}

function changedDisks(
    { disks: from = {} }: AwsFacts,
    { disks: to = {} }: AwsFacts,
    replaced: readonly string[],
): ChangedDisk[] {
    const names = Object.keys(to).filter((name) => name in from && from[name] !== to[name] && !replaced.includes(name));
    return [...new Set(names.map(poolOfName))].map((pool) => {
        const its = names.filter((name) => poolOfName(name) === pool);
        // All machines of a pool have the same disk size.
        const [name = ""] = its;
        return { pool, names: its, from: from[name] ?? 0, to: to[name] ?? 0 };
    });
}
