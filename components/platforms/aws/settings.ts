import type { Keys } from "../../../config/key";
import { objectOf, refine } from "../../../config/values/objects";
import {
    host as hostName,
    mapOf,
    oneOf,
    readEach,
    type Reader,
    text,
    textList,
    trueOrFalse,
    wholeNumber,
    word,
} from "../../../config/values/readers";
import { hostKeyOf, privateKey } from "../../../config/values/ssh";

/** The default CIDR of a new VPC; also the example in error messages. */
export const vpcExample = "10.0.0.0/16";

/** A VPC that the stack creates. */
export interface NewVpc {
    /** @default 10.0.0.0/16 */
    readonly cidr: string;
    /** One NAT gateway per zone, or a single shared one. @default zonal */
    readonly nat: "zonal" | "single";
}

/** An existing VPC. Its private subnets must have egress, and DNS must be enabled. */
export interface ExistingVpc {
    readonly id: string;
    /** One subnet id per zone, in the order of `awsZones`. The same applies to `publicSubnets`. */
    readonly privateSubnets: readonly string[];
    readonly publicSubnets: readonly string[];
}

/** The cluster's VPC: one to create, or an existing one. */
export type AwsVpc = NewVpc | ExistingVpc;

/** The EC2 instance settings of a pool. */
export interface AwsMachineSettings {
    /** The instance type. @default a small type of the configured architecture */
    readonly type?: string;
    /** Root volume size in GiB. @default 40 */
    readonly disk?: number;
    /** Whether to use spot instances. @default false */
    readonly spot: boolean;
}

/** An existing bastion that the user manages. */
export interface AwsBastionSettings {
    /** Name or address at which this computer reaches the bastion. */
    readonly host: string;
    /** SSH user, who needs passwordless sudo. */
    readonly user: string;
    /** Public SSH host key: "ssh-ed25519 AAAA...". */
    readonly hostKey: string;
    /** The bastion's security group id or CIDR. The cluster's security groups allow connections from this source. */
    readonly from: string;
}

/**
 * An optional AWS addon: the cloud controller manager, the kubelet's ECR credential provider, or the EBS CSI driver.
 */
export type AwsAddon = "cloud-controller" | "ecr" | "ebs-csi";

const vpcFields = objectOf("a VPC has", {
    cidr: text,
    nat: oneOf(["zonal", "single"]),
    id: text,
    privateSubnets: textList,
    publicSubnets: textList,
});

/** Parses `awsVpc`: a VPC to create, or an existing one. */
export const awsVpc: Reader<AwsVpc> = refine(vpcFields, ({ cidr, nat, id, privateSubnets, publicSubnets }): AwsVpc => {
    if (id === undefined) {
        if (privateSubnets !== undefined || publicSubnets !== undefined) {
            throw new Error("privateSubnets and publicSubnets require an existing VPC; set `id`, or remove both lists");
        }
        return { cidr: cidr ?? vpcExample, nat: nat ?? "zonal" };
    }
    if (cidr !== undefined || nat !== undefined) {
        throw new Error("`cidr` and `nat` apply only to a new VPC; remove them, or remove `id`");
    }
    return { id, privateSubnets: privateSubnets ?? [], publicSubnets: publicSubnets ?? [] };
});

/** Parses `awsMachines`: instance settings by pool name. */
export const awsMachines: Reader<Readonly<Record<string, AwsMachineSettings>>> = mapOf(
    refine(
        objectOf("the valid fields are", { type: text, disk: wholeNumber, spot: trueOrFalse }),
        ({ type, disk, spot = false }) => ({
            ...(type === undefined ? {} : { type }),
            ...(disk === undefined ? {} : { disk }),
            spot,
        }),
    ),
);

const bastionHint = "the required fields are host, user, hostKey, from";

export const awsBastion: Reader<AwsBastionSettings> = refine(
    objectOf(
        "the required fields are",
        { host: hostName, user: word, hostKey: refine(word, hostKeyOf), from: word },
        { host: bastionHint, user: bastionHint, hostKey: bastionHint, from: bastionHint },
    ),
    ({ host, user, hostKey, from }) => ({ host, user, hostKey, from }),
);

/** The config keys of platform `aws`. */
export const awsKeys = {
    /**
     * The availability zones to use on platform `aws`. List two or three zones of `aws:region`; one is enough if the
     * cluster has a single control plane. See [aws.md](aws.md).
     */
    awsZones: {
        type: "list of zones",
        read: textList,
        default: [],
        example: "[eu-central-1a, eu-central-1b, eu-central-1c]",
        fixed: "determines where machines and load balancers are placed",
    },
    /**
     * The VPC on platform `aws`. To create a VPC, set `cidr` and `nat` (`zonal` for one NAT gateway per zone, `single`
     * for a shared one). To use an existing VPC, set `id`, `privateSubnets` and `publicSubnets`. You cannot change
     * `cidr` or `id` later.
     */
    awsVpc: {
        type: "map",
        read: awsVpc,
        default: awsVpc({}),
        example: "{cidr: 10.0.0.0/16, nat: single}",
        fixed: "determines the addresses of the machines",
    },
    /** CIDRs that may connect to the bastion and, if it is enabled, to the public API endpoint. */
    awsAllowedCidrs: { type: "list of IPv4 CIDRs", read: textList, default: [], example: "[203.0.113.7/32]" },
    /**
     * An existing bastion to use instead of creating one. Set `host`, `user`, `hostKey` and `from` (the bastion's
     * security group id or CIDR). See [aws.md](aws.md#a-bastion-of-yours).
     */
    awsBastion: {
        type: "map",
        read: awsBastion,
        absent: "none",
        example: "{host: 203.0.113.9, user: admin, hostKey: ssh-ed25519 AAAA, from: sg-0a1b2c3d}",
    },
    /** SSH private key for `awsBastion`. Set it with `pulumi config set --secret awsBastionKey < FILE`. */
    awsBastionKey: {
        type: "text",
        read: privateKey,
        absent: "none",
        secret: true,
    },
    /** Whether to add an internet-facing load balancer for the API server. It accepts clients in `awsAllowedCidrs`. */
    awsPublicEndpoint: { type: "boolean", read: trueOrFalse, default: false },
    /**
     * Whether the ingress load balancer is internet-facing. Changing this key gives the load balancer a new DNS name.
     * See [aws.md](aws.md#ingress).
     */
    awsPublicIngress: { type: "boolean", read: trueOrFalse, absent: "`false`", example: "true" },
    /** CIDRs that may connect to the ingress load balancer (ports 80 and 443). Required with `awsPublicIngress`. */
    awsIngressCidrs: { type: "list of IPv4 CIDRs", read: textList, absent: "`[]`", example: "[0.0.0.0/0]" },
    /** CPU architecture of the EC2 instances: `arm64` or `amd64`. */
    awsArchitecture: { type: "text", read: oneOf(["arm64", "amd64"]), default: "arm64" },
    /** Image for new EC2 instances: `debian-13`, `ubuntu-24.04` or an AMI id. Existing machines keep their image. */
    awsImage: { type: "text", read: word, default: "debian-13" },
    /**
     * EC2 settings, keyed by pool name, `etcd` or `bastion`. Each entry may set `type`, `disk` (GiB) and `spot` (worker
     * pools only). The default type is t4g.medium on arm64 and t3.medium on amd64 (t4g.small and t3.small for `etcd`
     * and `bastion`). The default disk is 40 GiB (16 for `bastion`).
     */
    awsMachines: {
        type: "map",
        read: awsMachines,
        default: {},
        example: "{worker: {type: m7g.xlarge, disk: 100, spot: true}}",
    },
    /**
     * AWS addons to install: `cloud-controller`, `ecr` and `ebs-csi`. Only `ebs-csi` can be added or removed later. See
     * [addons](aws-pools.md#addons).
     */
    awsAddons: {
        type: "list",
        read: (value) => readEach(textList(value), oneOf(["cloud-controller", "ecr", "ebs-csi"])),
        default: [],
        example: "[cloud-controller, ecr, ebs-csi]",
        fixed: "sets kubelet flags that a node needs when it first joins",
    },
} as const satisfies Keys;
