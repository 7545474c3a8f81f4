import * as ec2 from "@pulumi/aws/ec2";
import * as pulumi from "@pulumi/pulumi";
import * as tls from "@pulumi/tls";
import { type AwsMachineSpec, kindOfInstance } from "./plan";
import { named, type Tags } from "./tags";
import { instanceUserData, loginUser, type UserDataArgs } from "./userData";
import type { Connection, Machine } from "../../machine/machine";

/**
 * Instance metadata options. The hop limit of 1 stops pods from reading the instance role's credentials.
 * `instanceMetadataTags` is off because it forbids slashes in tag keys, as in `kubernetes.io/cluster/NAME`.
 */
export const metadataOptions = {
    httpEndpoint: "enabled",
    httpTokens: "required",
    httpPutResponseHopLimit: 1,
    instanceMetadataTags: "disabled",
};

export interface AwsMachineArgs {
    readonly spec: AwsMachineSpec;
    /** Whether the machine runs an etcd member, which gets a dedicated volume. */
    readonly hasEtcd: boolean;
    readonly subnetId: pulumi.Input<string>;
    readonly securityGroupId: pulumi.Input<string>;
    readonly instanceProfile?: pulumi.Input<string>;
    /** The AMI id to use when the instance is created. */
    readonly image: string;
    readonly login: tls.PrivateKey;
    readonly region: string;
    readonly tags: Tags;
    /** Identifies the last etcd restore; empty if there was none. A new value replaces the instance. */
    readonly origin: string;
    /** Whether a replacement instance is created before the old one is deleted. @default false */
    readonly surges?: boolean;
    /** Whether a replacement instance keeps the same private IP address. @default false */
    readonly keepsAddress?: boolean;
    /** The SSH jump host; not set for a machine with a public address. */
    readonly proxy?: Connection;
}

/** Size of the dedicated etcd volume: up to 8 GiB for the database, plus room for a snapshot. */
const etcdGibibytes = 20;
const volume = { volumeType: "gp3", encrypted: true, deleteOnTermination: true };

/** An EC2 instance that is managed over SSH. */
export class AwsMachine extends pulumi.ComponentResource {
    readonly machine: Machine;
    readonly instance: ec2.Instance;

    constructor(name: string, args: AwsMachineArgs, opts: pulumi.ComponentResourceOptions) {
        const { spec, tags, login, surges = false } = args;
        super("kubeadm:platforms:AwsMachine", name, describe(args), opts);

        const hostKey = new tls.PrivateKey(`${name}-host-key`, { algorithm: "ED25519" }, { parent: this });
        // Save the instance's original AMI and user data in the Pulumi state, with `pulumi.Stash`. Otherwise a new AMI
        // or a new version of pulumi-kubeadm would replace running instances.
        const dependsOn = opts.dependsOn ?? [];
        const deleteBeforeReplace = !surges;
        const stashOptions = { parent: this, dependsOn, deleteBeforeReplace, replacementTrigger: replacementKey(args) };
        const image = new pulumi.Stash(`${name}-image`, { input: args.image }, stashOptions);
        const stashedUserData = new pulumi.Stash(
            `${name}-user-data`,
            { input: userDataOf(args, hostKey) },
            stashOptions,
        );
        const isControlPlane = spec.role === "control-plane";
        const kept = args.keepsAddress === true ? persistentInterface(name, args, this) : undefined;
        this.instance = new ec2.Instance(
            name,
            {
                ami: asText(image),
                userData: pulumi.secret(asText(stashedUserData)),
                userDataReplaceOnChange: true,
                instanceType: spec.instanceType,
                ...(kept === undefined
                    ? { subnetId: args.subnetId, vpcSecurityGroupIds: [args.securityGroupId] }
                    : { primaryNetworkInterface: { networkInterfaceId: kept.id } }),
                ...(args.instanceProfile === undefined ? {} : { iamInstanceProfile: args.instanceProfile }),
                metadataOptions,
                rootBlockDevice: { ...volume, volumeSize: spec.diskGibibytes, tags: named(tags, spec.name) },
                ebsBlockDevices: args.hasEtcd
                    ? [
                          {
                              ...volume,
                              deviceName: "/dev/sdf",
                              volumeSize: etcdGibibytes,
                              tags: named(tags, `${spec.name} etcd`),
                          },
                      ]
                    : [],
                ...(spec.isSpot ? { instanceMarketOptions: { marketType: "spot" } } : {}),
                // Termination protection stops a control plane from being terminated in the AWS console; `forceDestroy`
                // still lets Pulumi delete it.
                disableApiTermination: isControlPlane,
                forceDestroy: isControlPlane,
                tags: { ...named(tags, spec.name), ...(spec.role === "bastion" ? {} : tags.forControllers) },
            },
            {
                parent: this,
                dependsOn,
                deleteBeforeReplace,
                // Replace the instance when its type changes. Changing the type in place stops the instance, and would
                // stop all control planes at the same time.
                replaceOnChanges: ["instanceType"],
                // Ignore `ebsBlockDevices`, because `pulumi refresh` adds attached PersistentVolumes to that list. The
                // resulting diff would replace the instance.
                ignoreChanges: ["ebsBlockDevices"],
                // Replace the instance when:
                // - it switches between spot and on-demand, which AWS cannot do in place;
                // - the user asks for a replacement, which increases `generation`;
                // - an etcd snapshot is restored, which changes `origin`.
                replacementTrigger: joinNonEmpty(spec.isSpot ? "spot" : "", spec.generation, args.origin),
                additionalSecretOutputs: ["userData"],
            },
        );
        const address = (kept ?? this.instance).privateIp;
        this.machine = {
            name: spec.name,
            ...(spec.role === "control-plane" || spec.role === "worker"
                ? { nodeName: this.instance.id.apply((id) => nodeName(spec.name, id)) }
                : {}),
            surges,
            role: spec.role,
            pool: spec.pool,
            connection: connectionOf(address, login, hostKey, args.proxy),
            address,
            identity: this.instance.id,
            resource: this.instance,
            kubeletArgs: kubeletArgs(args, this.instance.id),
        };
        this.registerOutputs();
    }
}

/**
 * The Kubernetes node name. It includes part of the instance id, so that a replacement instance can join while the old
 * Node still exists.
 */
export function nodeName(machine: string, instanceId: string): string {
    return `${machine}-i${instanceId.slice(-5)}`;
}

/**
 * A network interface that outlives its instance, so that the IP address is known before the replacement instance
 * exists.
 */
function persistentInterface(
    name: string,
    { spec, subnetId, securityGroupId, tags }: AwsMachineArgs,
    parent: AwsMachine,
): ec2.NetworkInterface {
    return new ec2.NetworkInterface(
        name,
        { subnetId, securityGroups: [securityGroupId], tags: named(tags, spec.name) },
        { parent },
    );
}

/** The machine's properties as shown in a preview. */
function describe({ spec, origin }: AwsMachineArgs): pulumi.Inputs {
    const { instanceType, zone, isSpot, diskGibibytes, generation } = spec;
    return {
        instanceType,
        zone,
        diskGibibytes,
        ...(isSpot ? { spot: true } : {}),
        ...(generation === 0 ? {} : { generation }),
        ...(origin === "" ? {} : { restore: origin }),
    };
}

/** The value stored in a `pulumi.Stash`, typed as a string instead of `any`. */
function asText({ output }: pulumi.Stash): pulumi.Output<string> {
    return output as pulumi.Output<string>;
}

/** A string built from the settings that force a new instance when they change. */
function replacementKey({ spec, origin }: AwsMachineArgs): string {
    return joinNonEmpty(kindOfInstance(spec), spec.zone, spec.generation, origin);
}

function joinNonEmpty(...all: readonly (string | number)[]): string {
    return all.filter((word) => word !== "").join(" ");
}

function userDataOf({ spec, hasEtcd, login }: AwsMachineArgs, hostKey: tls.PrivateKey): pulumi.Output<string> {
    const plain: Pick<UserDataArgs, "name" | "kind" | "hasEtcdDisk"> = {
        name: spec.name,
        kind: spec.role === "bastion" ? "other" : "node",
        hasEtcdDisk: hasEtcd,
    };
    return pulumi.secret(
        pulumi
            .all([login.publicKeyOpenssh, hostKey.privateKeyOpenssh, hostKey.publicKeyOpenssh])
            .apply(([authorizedKey, privateKey, hostPublicKey]) =>
                instanceUserData({ ...plain, authorizedKey, hostKey: privateKey, hostPublicKey }),
            ),
    );
}

function connectionOf(
    host: pulumi.Output<string>,
    login: tls.PrivateKey,
    hostKey: tls.PrivateKey,
    proxy: Connection | undefined,
): Connection {
    return {
        host,
        user: loginUser,
        privateKey: login.privateKeyOpenssh,
        hostKey: hostKey.publicKeyOpenssh.apply((key) => key.trim()),
        // Retry long enough for the instance to boot, which takes up to two minutes. Each attempt takes up to 15 s.
        dialErrorLimit: 40,
        ...(proxy === undefined ? {} : { proxy }),
    };
}

/** Kubelet flags that set the node's provider id and its instance type and topology labels. */
function kubeletArgs(
    { spec, region }: AwsMachineArgs,
    instance: pulumi.Output<string>,
): NonNullable<Machine["kubeletArgs"]> {
    const labels = {
        "node.kubernetes.io/instance-type": spec.instanceType,
        "topology.kubernetes.io/region": region,
        "topology.kubernetes.io/zone": spec.zone,
    };
    const nodeLabels = Object.entries(labels).map((label) => label.join("="));
    return instance.apply((id) => ({
        "node-labels": nodeLabels.join(","),
        "provider-id": `aws:///${spec.zone}/${id}`,
    }));
}
