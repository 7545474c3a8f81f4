import * as autoscaling from "@pulumi/aws/autoscaling";
import * as ec2 from "@pulumi/aws/ec2";
import * as iam from "@pulumi/aws/iam";
import * as ssm from "@pulumi/aws/ssm";
import * as pulumi from "@pulumi/pulumi";
import { parseTaint } from "../../../base/taint";
import type { Embedded } from "../../machine/script";
import type { AwsIngress } from "./ingress";
import { publishJoinTokens, type TokenPublisher } from "./joinToken";
import { metadataOptions } from "./machines";
import type { AwsPoolSpec } from "./plan";
import { policy, ec2TrustPolicy } from "./policy";
import { rootDevice, warnOfOldImage } from "./poolImage";
import { named, type Tags } from "./tags";
import type { Platform } from "../platform";

export interface AwsPoolsArgs {
    readonly pools: readonly AwsPoolSpec[];
    readonly tags: Tags;
    /** One subnet per zone. */
    readonly subnetIds: readonly pulumi.Input<string>[];
    readonly securityGroupId: pulumi.Input<string>;
    /** The value of `awsImage`, and the AMI id that it currently resolves to. */
    readonly image: { readonly name: string; readonly id: string };
    /** IAM policies as JSON, by addon name. */
    readonly policies: Readonly<Record<string, string>>;
    /** Name of the control planes' IAM role. */
    readonly controlPlaneRole: pulumi.Input<string>;
    readonly controlPlanes: readonly TokenPublisher[];
    /** Undefined if ingress is off. */
    readonly ingress?: AwsIngress | undefined;
}

/** The IAM role and instance profile of autoscaling instances. */
interface Identity {
    readonly role: iam.Role;
    readonly profile: iam.InstanceProfile;
}

/** Placeholder value of the SSM parameter until a control plane publishes a token. */
const noToken = "none yet";

/**
 * The autoscaling pools. The constructor creates the join token's SSM parameter and the IAM resources. `join` creates
 * the Auto Scaling groups once the cluster exists.
 */
export class AwsPools extends pulumi.ComponentResource {
    private readonly parameter: string;
    private readonly identity: Identity | undefined;

    constructor(
        name: string,
        private readonly args: AwsPoolsArgs,
        opts: pulumi.ComponentResourceOptions,
    ) {
        super("kubeadm:platforms:AwsPools", name, {}, opts);
        const { pools, tags } = args;
        this.parameter = `/pulumi-kubeadm/${tags.clusterName}/join-token`;
        this.identity = pools.length === 0 ? undefined : this.makeIdentity(name);
    }

    /**
     * Creates the Auto Scaling groups. `members` makes the groups wait until the control planes and fixed-size workers
     * are Ready. A Kubernetes upgrade therefore reaches the autoscaled instances last.
     */
    readonly join: NonNullable<Platform["makeSelfJoining"]> = (userDataOf, members) => {
        const { pools, tags, controlPlanes, ingress } = this.args;
        const { identity } = this;
        const parameter = identity === undefined ? undefined : this.parameter;
        const granted = identity === undefined ? [] : [identity.profile];
        for (const machine of controlPlanes) {
            publishJoinTokens(machine, parameter, { parent: this, dependsOn: [...members, ...granted] });
        }
        if (identity !== undefined) {
            for (const pool of pools) {
                const group = `${tags.clusterName}-${pool.name}`;
                const userData = userDataOf({ ...pool, parameter: this.parameter, group, hook: hook.name });
                const template = this.makeTemplate(pool, this.keptUserData(pool, userData), identity);
                const scalingGroup = this.makeGroup(pool, group, template, [...members]);
                this.makeHook(pool, scalingGroup, identity);
                ingress?.attach(pool.name, scalingGroup);
            }
        }
        this.registerOutputs();
    };

    /**
     * Creates the SSM parameter that holds the kubeadm join token, and the pools' IAM role. Control planes get write
     * access to the parameter, and pool instances get read access.
     */
    private makeIdentity(name: string): Identity {
        const { tags, policies, controlPlaneRole } = this.args;
        const tagged = { tags: named(tags, "pools") };
        const parameter = new ssm.Parameter(
            `${name}-join-token`,
            {
                name: this.parameter,
                type: "SecureString",
                value: pulumi.secret(noToken),
                tags: named(tags, "join token"),
            },
            // The control planes overwrite the parameter's value with each new join token.
            { parent: this, ignoreChanges: ["value"] },
        );
        const role = new iam.Role(name, { assumeRolePolicy: ec2TrustPolicy, ...tagged }, { parent: this });
        const put = { role: controlPlaneRole, policy: allow("ssm:PutParameter", parameter.arn) };
        const get = { role: role.name, policy: allow("ssm:GetParameter", parameter.arn) };
        const granted = [
            new iam.RolePolicy(`${name}-put-join-token`, put, { parent: this }),
            new iam.RolePolicy(`${name}-get-join-token`, get, { parent: this }),
            ...Object.entries(policies).map(
                ([addon, text]) =>
                    new iam.RolePolicy(`${name}-${addon}`, { role: role.name, policy: text }, { parent: this }),
            ),
        ];
        const profile = new iam.InstanceProfile(
            name,
            { role: role.name, ...tagged },
            { parent: this, dependsOn: granted },
        );
        return { role, profile };
    }

    private makeGroup(
        pool: AwsPoolSpec,
        name: string,
        template: ec2.LaunchTemplate,
        dependsOn: pulumi.Resource[],
    ): autoscaling.Group {
        const { tags, subnetIds } = this.args;
        return new autoscaling.Group(
            pool.name,
            {
                name,
                minSize: pool.min,
                maxSize: pool.max,
                vpcZoneIdentifiers: [...subnetIds],
                launchTemplate: { id: template.id, version: template.latestVersion.apply(String) },
                // Use EC2 health checks only. Instances without a Traefik pod fail the ingress load balancer's health
                // check, so with "ELB" AWS would terminate them.
                healthCheckType: "EC2",
                capacityRebalance: pool.isSpot,
                defaultInstanceWarmup: warmupSeconds,
                // Do not wait for the group to reach its desired size. An autoscaler may change that size, and a
                // shortage of instances should not fail `pulumi up`.
                waitForCapacityTimeout: "0",
                // Declare the hook inline, because instances launch before a separate LifecycleHook could be created.
                initialLifecycleHooks: [hook],
                // Launch before terminating: new instances join the cluster before old ones are removed.
                instanceRefresh: {
                    strategy: "Rolling",
                    preferences: { minHealthyPercentage: 100, maxHealthyPercentage: 100 + surge(pool) },
                },
                tags: Object.entries({
                    ...named(tags, pool.name),
                    ...tags.forControllers,
                    ...scalerTags(pool, tags),
                }).map(([key, value]) => ({ key, value, propagateAtLaunch: !key.startsWith(scaler) })),
            },
            // Ignore `initialLifecycleHooks`, because a change to that input would replace the group. A separate
            // LifecycleHook resource keeps the hook up to date.
            { parent: this, dependsOn, ignoreChanges: ["initialLifecycleHooks"] },
        );
    }

    /**
     * Creates the lifecycle hook that keeps a new instance pending until it has joined the cluster, and the IAM policy
     * that lets the instance report that it has joined.
     */
    private makeHook({ name }: AwsPoolSpec, group: autoscaling.Group, { role }: Identity): void {
        // Declare the hook a second time, as its own resource, because the AWS provider never updates
        // `initialLifecycleHooks`.
        new autoscaling.LifecycleHook(name, { ...hook, autoscalingGroupName: group.name }, { parent: this });
        new iam.RolePolicy(
            `${name}-complete-launch`,
            { role: role.name, policy: allow("autoscaling:CompleteLifecycleAction", group.arn) },
            { parent: this },
        );
    }

    /**
     * Returns the pool's earlier user data for as long as its intent is the same, because any change to the user data
     * replaces the instances (ADR 38). A new image or instance type replaces them anyway, so they get the current text.
     */
    private keptUserData(pool: AwsPoolSpec, desired: pulumi.Output<Embedded>): pulumi.Output<string> {
        const stash = new pulumi.Stash(
            `${pool.name}-user-data`,
            // Marked secret only to shorten previews.
            { input: pulumi.secret(desired) },
            {
                parent: this,
                replacementTrigger: pulumi.all([this.args.image.name, pool.instanceType, desired.intent]),
                ignoreChanges: ["input"],
            },
        );
        // Compare the intents, because Pulumi does not promise that a replacement uses the new value of an ignored input.
        return pulumi
            .all([desired, pulumi.unsecret(stash.output) as pulumi.Output<Embedded | undefined>])
            .apply(([current, kept]) => (kept?.intent === current.intent ? kept.text : current.text));
    }

    private makeTemplate(
        pool: AwsPoolSpec,
        userData: pulumi.Output<string>,
        { profile }: Identity,
    ): ec2.LaunchTemplate {
        const { tags, image, securityGroupId } = this.args;
        // Pin the pool's AMI in the Pulumi state, so that a newly published AMI does not replace the instances. Pin its
        // root device name too, which cannot be looked up once the AMI is withdrawn.
        const stashedImage = new pulumi.Stash(
            `${pool.name}-birth`,
            { input: { image: image.id, rootDevice: rootDevice(image.id) } },
            { parent: this, replacementTrigger: pulumi.all([image.name, pool.instanceType, userData]) },
        ).output as pulumi.Output<{ readonly image: string; readonly rootDevice: string }>;
        const imageId = stashedImage.image.apply(async (id) => {
            if (id !== image.id) {
                await warnOfOldImage(pool, id);
            }
            return id;
        });
        const instanceTags = { ...named(tags, pool.name), ...tags.forControllers };
        return new ec2.LaunchTemplate(
            pool.name,
            {
                imageId,
                instanceType: pool.instanceType,
                userData,
                iamInstanceProfile: { arn: profile.arn },
                vpcSecurityGroupIds: [securityGroupId],
                metadataOptions,
                blockDeviceMappings: [
                    {
                        deviceName: stashedImage.rootDevice,
                        ebs: {
                            volumeType: "gp3",
                            volumeSize: pool.diskGibibytes,
                            encrypted: "true",
                            deleteOnTermination: "true",
                        },
                    },
                ],
                ...(pool.isSpot ? { instanceMarketOptions: { marketType: "spot" } } : {}),
                tagSpecifications: [
                    { resourceType: "instance", tags: instanceTags },
                    { resourceType: "volume", tags: named(tags, pool.name) },
                ],
                tags: named(tags, pool.name),
            },
            { parent: this },
        );
    }
}

/** The lifecycle hook that keeps a new instance pending until it has joined the cluster. */
const hook = {
    name: "joined",
    lifecycleTransition: "autoscaling:EC2_INSTANCE_LAUNCHING",
    // If an instance has not joined after this many seconds, AWS terminates it and launches another. The timeout is
    // long enough for one complete run of self-join.sh.
    heartbeatTimeout: 3600,
    defaultResult: "ABANDON",
};

/**
 * During an instance refresh, AWS waits this long after a new instance has joined before it terminates an old instance.
 * The delay gives the new node time to start running pods.
 */
const warmupSeconds = 120;

/** Prefix of the cluster autoscaler's tags. */
const scaler = "k8s.io/cluster-autoscaler/";

function allow(action: string, resource: pulumi.Input<string>): pulumi.Output<string> {
    return pulumi.output(resource).apply((arn) => policy([{ Effect: "Allow", Action: action, Resource: arn }]));
}

/** The extra capacity allowed during an instance refresh, as a percentage of the pool. */
function surge({ maxUnavailable, max }: AwsPoolSpec): number {
    return Math.min(100, Math.ceil((100 * maxUnavailable) / max));
}

/** Tags that let the cluster autoscaler discover the group and scale it up from zero. */
function scalerTags({ labels, taints }: AwsPoolSpec, { clusterName }: Tags): Record<string, string> {
    const template = `${scaler}node-template`;
    return {
        [`${scaler}enabled`]: "true",
        [`${scaler}${clusterName}`]: "owned",
        ...Object.fromEntries(Object.entries(labels).map(([key, value]) => [`${template}/label/${key}`, value])),
        ...Object.fromEntries(
            taints.map((taint) => {
                const { key, value = "", effect } = parseTaint(taint);
                return [`${template}/taint/${key}`, `${value}:${effect}`];
            }),
        ),
    };
}
