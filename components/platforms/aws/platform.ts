import * as pulumi from "@pulumi/pulumi";
import * as tls from "@pulumi/tls";
import { throwAll } from "../../../base/problems";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { apiServerPort } from "../../../base/ports";
import { type AwsAddons, awsAddons, grant } from "./addons";
import { AwsBastion } from "./bastion";
import { diskProblems, lookUpDisks } from "./disks";
import { AwsDns } from "./dns";
import { existingBastion } from "./existingBastion";
import { vpcWarnings } from "./existingVpc";
import { AwsIam, type IamRole } from "./iam";
import { AwsIngress } from "./ingress";
import { type AwsIngressSpec, ingressSpec } from "./ingressPlan";
import { AwsLoadBalancer } from "./loadBalancer";
import { AwsMachine } from "./machines";
import { AwsNetwork } from "./network";
import { type AwsMachineSpec, bastionSpec, nodeSpecs, poolSpecs } from "./plan";
import { AwsPools } from "./pools";
import { simulatePermissions, permissionProblems, uncheckedPermissions } from "./permissions";
import { awsProblems, lookUpAws } from "./preflight";
import { capacityWarnings } from "./rules";
import { AwsSecurityGroups } from "./securityGroups";
import { type Group, ingressGroup } from "./securityRules";
import { grantUploads } from "./snapshots";
import { tagsOf } from "./tags";
import type { CredentialProvider, Endpoint, MachineRecords, Platform } from "../platform";
import { knownHosts, type Machine } from "../../machine/machine";

export interface AwsPlatformArgs {
    readonly config: ClusterConfig;
    readonly nodes: readonly AwsMachineSpec[];
    /** The bastion to create; undefined if `awsBastion` names an existing one. */
    readonly bastion: AwsMachineSpec | undefined;
    /** The `host:port` at which nodes reach the API server. */
    readonly controlPlaneEndpoint: string;
    readonly region: string;
    /** The AMI id for new instances. */
    readonly image: string;
    /** The id of the last etcd restore; empty if there was none. When the id changes, Pulumi replaces all nodes. */
    readonly origin: string;
    /** Whether a node's replacement instance is created before the old one is deleted. */
    readonly surges: boolean;
    /** A marker resource that is replaced whenever an etcd snapshot is restored. All nodes depend on it. */
    readonly data: pulumi.Resource;
}

/** Maps a machine's role to the key that selects its security group and IAM role. */
const kindOf = { "control-plane": "controlPlane", worker: "worker", etcd: "etcd" } as const satisfies Partial<
    Record<Machine["role"], Group & IamRole>
>;

/** EC2 instances in private subnets behind a Network Load Balancer. */
export class AwsPlatform extends pulumi.ComponentResource implements Platform {
    readonly machines: readonly Machine[];
    readonly loadBalancers = [];
    readonly endpoint: pulumi.Output<Endpoint>;
    readonly ingress: Platform["ingress"];
    readonly wayToEndpoint: readonly pulumi.Resource[];
    readonly admin: Machine;
    readonly loginKey: pulumi.Output<string>;
    readonly adminKey?: pulumi.Output<string>;
    readonly knownHosts: pulumi.Output<string>;
    readonly kubelet = {};
    readonly kubeProxy = {};
    // Delay the API server's shutdown until two health checks, 5 s apart, have failed and the load balancer has stopped
    // sending traffic.
    readonly apiServerExtraArgs = { "shutdown-delay-duration": "20s" };
    readonly kubeletArgs: AwsAddons["kubeletArgs"];
    readonly credentialProvider?: CredentialProvider;
    readonly addons: AwsAddons["addons"];
    readonly makeSelfJoining: NonNullable<Platform["makeSelfJoining"]>;
    readonly s3: NonNullable<Platform["s3"]>;
    private readonly network: AwsNetwork;
    private readonly securityGroups: AwsSecurityGroups;
    private readonly iam: AwsIam;

    constructor(name: string, args: AwsPlatformArgs, opts?: pulumi.ComponentResourceOptions) {
        super("kubeadm:platforms:Aws", name, {}, opts);
        const { config, nodes, image, region } = args;
        const { awsZones: zones, awsPublicEndpoint: isPublic } = config;
        const parent = { parent: this };
        const tags = tagsOf(config.clusterName);
        const etcd = nodes.some(({ role }) => role === "etcd") ? "external" : "stacked";
        const ingress = ingressSpec(config);

        this.network = new AwsNetwork(`${name}-network`, { vpc: config.awsVpc, zones, tags }, parent);
        const { vpcId } = this.network;
        this.securityGroups = new AwsSecurityGroups(
            `${name}-allow`,
            {
                vpcId,
                etcd,
                cni: config.cni,
                isPublic,
                ingress,
                ...(config.awsBastion === undefined ? {} : { bastion: config.awsBastion.from }),
                allowedCidrs: config.awsAllowedCidrs,
                tags,
            },
            parent,
        );
        const roles: readonly IamRole[] = [
            "controlPlane",
            "worker",
            ...(etcd === "external" ? (["etcd"] as const) : []),
        ];
        this.iam = new AwsIam(name, { roles, tags }, parent);
        const addons = awsAddons(config.awsAddons, {
            clusterName: config.clusterName,
            kubernetesVersion: config.kubernetesVersion,
            region,
            controlPlanes: config.controlPlaneNodes,
            controlPlaneTaints: config.controlPlaneTaints,
        });
        grant(name, addons, this.iam, parent);
        this.s3 = { region, grants: grantUploads(`${name}-snapshots`, config, { roles: this.iam, region }, parent) };
        this.kubeletArgs = addons.kubeletArgs;
        if (addons.credentialProvider !== undefined) {
            this.credentialProvider = addons.credentialProvider;
        }
        this.addons = addons.addons;

        const login = new tls.PrivateKey(`${name}-login`, { algorithm: "ED25519" }, parent);
        const onNetwork = [this.network, this.securityGroups];
        const common = { image, login, region, tags };
        let bastion: pulumi.Resource;
        if (args.bastion === undefined) {
            this.adminKey = pulumi.secret(config.awsBastionKey ?? "");
            this.admin = existingBastion(`${name}-bastion`, config, this.adminKey, parent);
            bastion = this.admin.resource;
        } else {
            const created = new AwsBastion(
                `${name}-bastion`,
                {
                    ...common,
                    spec: args.bastion,
                    hasEtcd: false,
                    origin: "",
                    subnetId: this.network.publicSubnet(args.bastion.zone),
                    securityGroupId: this.securityGroups.id("bastion"),
                },
                { parent: this, dependsOn: onNetwork },
            );
            this.admin = created.machine;
            bastion = created;
        }
        this.machines = nodes.map((spec) => {
            const kind = spec.role === "control-plane" || spec.role === "etcd" ? kindOf[spec.role] : kindOf.worker;
            const place = {
                subnetId: this.network.privateSubnet(spec.zone),
                securityGroupId: this.securityGroups.id(kind),
                instanceProfile: this.iam.profile(kind),
                proxy: this.admin.connection,
            };
            // If `args.bastion` is undefined, the user brings their own bastion, which must be validated first.
            // An etcd instance needs the bastion too, because etcdctl runs there to remove a replaced member.
            const after = args.bastion === undefined || kind === "etcd" ? [bastion] : [];
            return new AwsMachine(
                `${name}-${spec.name}`,
                {
                    ...common,
                    ...place,
                    spec,
                    hasEtcd: kind === "etcd" || (kind === "controlPlane" && etcd === "stacked"),
                    origin: args.origin,
                    // Keep an etcd machine's IP across replacements. Otherwise replacing several would deadlock: the
                    // new etcd-1 needs the new etcd-2's IP in order to join, but the new etcd-2 is created only after
                    // the new etcd-1 has joined.
                    keepsAddress: kind === "etcd",
                    surges: args.surges && kind !== "etcd",
                },
                { parent: this, dependsOn: [...onNetwork, ...after, args.data] },
            ).machine;
        });

        const ingressBalancer = ingress === undefined ? undefined : this.ingressBalancer(name, ingress, config);
        this.ingress = ingressBalancer?.endpoint;
        this.makeSelfJoining = new AwsPools(
            `${name}-pools`,
            {
                pools: poolSpecs(config),
                tags,
                subnetIds: zones.map((zone) => this.network.privateSubnet(zone)),
                securityGroupId: this.securityGroups.id("worker"),
                image: { name: config.awsImage, id: image },
                policies: addons.nodePolicies,
                ingress: ingressBalancer,
                controlPlaneRole: this.iam.role("controlPlane"),
                controlPlanes: this.machines.filter(({ role }) => role === "control-plane"),
            },
            parent,
        ).join;

        const balancer = this.balancer(`${name}-api`, "internal", args);
        const publicBalancer = isPublic ? this.balancer(`${name}-api-public`, "public", args) : undefined;
        const host = args.controlPlaneEndpoint.replace(/:\d+$/, "");
        const dns = new AwsDns(`${name}-dns`, { host, vpcId, target: balancer, tags }, parent);
        this.endpoint = pulumi.output({
            forNodes: args.controlPlaneEndpoint,
            forOperator:
                publicBalancer === undefined
                    ? `127.0.0.1:${config.localApiPort}`
                    : pulumi.interpolate`${publicBalancer.dnsName}:${apiServerPort}`,
        });
        this.wayToEndpoint = [balancer.listener, dns.record];
        this.loginKey = pulumi.secret(login.privateKeyOpenssh);
        this.knownHosts = knownHosts([this.admin, ...this.machines]);
        this.registerOutputs();
    }

    private ingressBalancer(name: string, spec: AwsIngressSpec, config: ClusterConfig): AwsIngress {
        return new AwsIngress(
            // Name the public and the internal ingress differently, so that changing `awsPublicIngress` creates new
            // target groups. A target group can belong to only one load balancer.
            spec.isPublic ? `${name}-apps-public` : `${name}-apps`,
            {
                spec,
                network: this.network,
                zones: config.awsZones,
                securityGroupId: this.securityGroups.id(ingressGroup(spec)),
                machines: this.machines,
                tags: tagsOf(config.clusterName),
            },
            { parent: this },
        );
    }

    private balancer(name: string, side: "internal" | "public", { config }: AwsPlatformArgs): AwsLoadBalancer {
        const isInternal = side === "internal";
        return new AwsLoadBalancer(
            name,
            {
                vpcId: this.network.vpcId,
                subnetIds: config.awsZones.map((zone) =>
                    isInternal ? this.network.privateSubnet(zone) : this.network.publicSubnet(zone),
                ),
                securityGroupId: this.securityGroups.id(isInternal ? "loadBalancer" : "publicLoadBalancer"),
                isInternal,
                controlPlanes: this.machines.filter(({ role }) => role === "control-plane"),
                tags: tagsOf(config.clusterName),
            },
            // An internet-facing load balancer requires the internet gateway and its routes to exist first.
            { parent: this, dependsOn: this.network },
        );
    }
}

/**
 * Creates the cluster's AWS infrastructure. First runs preflight checks, and throws one error that lists all failures.
 */
export async function createAwsPlatform(
    config: ClusterConfig,
    controlPlaneEndpoint: string,
    { generations, restore, exists = false, isRestored = false, transformations = [] }: Omit<MachineRecords, "hosts">,
    data: pulumi.Resource,
): Promise<AwsPlatform> {
    const nodes = nodeSpecs(config, generations);
    const bastion = config.awsBastion === undefined ? bastionSpec(config, generations) : undefined;
    const asked = { machines: bastion === undefined ? nodes : [...nodes, bastion], pools: poolSpecs(config) };
    const [seen, permissions, disks] = await Promise.all([
        lookUpAws(config, asked),
        simulatePermissions(config),
        exists ? [] : lookUpDisks(config.clusterName),
    ]);
    const missing = permissionProblems(permissions);
    const unchecked = uncheckedPermissions(permissions);
    if (unchecked !== undefined) {
        await pulumi.log.info(unchecked);
    }
    // For an existing cluster, missing permissions are only warnings, because an update may need fewer permissions than
    // creating the cluster did.
    const warnings = [
        ...(exists ? missing : []),
        ...vpcWarnings(config, seen.vpc, exists),
        ...capacityWarnings(config),
    ];
    await Promise.all(warnings.map((warning) => pulumi.log.warn(warning)));
    throwAll(`the AWS preflight check of Pulumi.${pulumi.getStack()}.yaml`, [
        ...awsProblems(config, asked, seen, exists),
        ...diskProblems(config.clusterName, asked.machines, disks),
        ...(exists ? [] : missing),
    ]);
    return new AwsPlatform(
        "machines",
        {
            config,
            nodes,
            bastion,
            controlPlaneEndpoint,
            region: seen.region,
            image: seen.image,
            origin: restore.origin,
            // During an etcd restore, delete each old instance before creating the new one. Otherwise the old and the
            // restored cluster would both answer at the same endpoint.
            surges: !isRestored,
            data,
        },
        { transformations },
    );
}
