import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import { isDualStack } from "../../../base/subnet";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { admin, loadBalancer, secondLoadBalancer } from "../../../base/machinesInFront";
import { type HostInputs, HostMachine, type HostMachineArgs, type HostSpec } from "./machine";
import type { JumpHost } from "./settings";
import { endpointMachine } from "./rules";
import { poolsOf } from "../../../config/pools";
import { etcdNames } from "../../../config/rules/etcd";
import type { Endpoint, IngressEndpoint, MachineRecords, Platform } from "../platform";
import { type Connection, knownHosts, type Machine, type Role } from "../../machine/machine";
import { VirtualAddress } from "../virtualAddress";
import type { HttpProxy } from "../../machine/httpProxy";
import { proxyOf } from "../../../config/proxy";

export interface HostsPlatformArgs {
    readonly clusterName: string;
    readonly nodes: readonly HostSpec[];
    /** The machine that runs kubectl: `load-balancer`, or `admin` if the cluster has no HAProxy machine. Optional. */
    readonly admin: HostSpec | undefined;
    /** The second HAProxy machine, which shares the virtual IP with the first. */
    readonly secondLoadBalancer: HostSpec | undefined;
    /** The virtual IP, shared by the load balancers or, if there are none, by the control planes. */
    readonly virtualAddress: string | undefined;
    /** Whether the load balancers also forward ingress traffic. @default false */
    readonly hasIngress?: boolean;
    /** Proxy for installing packages. */
    readonly httpProxy?: HttpProxy | undefined;
    /** Whether the cluster already exists and is not being restored from an etcd snapshot. */
    readonly isRunning: boolean;
    /** Whether the machines may have just been created, in which case a rejected SSH login is retried. */
    readonly mayBeBooting: boolean;
    readonly endpoint: pulumi.Input<Endpoint>;
    /** The SSH private key for all machines; undefined to use the SSH agent. */
    readonly loginKey: pulumi.Input<string> | undefined;
    /** Whether SSH connections to the other machines use `admin` as a jump host. */
    readonly overAdmin: boolean;
    /** The user's own jump host for all machines. */
    readonly jumpHost?: pulumi.Input<JumpHost> | undefined;
    /** The id of the last etcd restore, as "<count>: <snapshot>, sha256 <checksum>"; empty if there was none. */
    readonly origin: string;
    /** A resource that Pulumi replaces whenever an etcd snapshot is restored. All machines depend on it. */
    readonly data: pulumi.Resource;
    /** Prefix for the machines' resource names. @default none */
    readonly prefix?: string;
}

/** Settings from the `KubeadmCluster` component. Unlike config values, they may be unknown during a preview. */
export interface ComponentHostInputs {
    readonly hosts: Readonly<Record<string, HostInputs>>;
    readonly hostsKey: pulumi.Input<string> | undefined;
    readonly jumpHost: pulumi.Input<JumpHost> | undefined;
    /** The `host:port` at which nodes reach the API server. */
    readonly endpoint: pulumi.Input<string>;
    readonly prefix: string;
    readonly parent: pulumi.Resource;
}

/** Creates the platform from the machines in `hosts`. */
export function createHostsPlatform(
    config: ClusterConfig,
    controlPlaneEndpoint: string,
    {
        generations,
        machines,
        adopted = [],
        restore,
        exists = false,
        isRestored = false,
        transformations = [],
    }: MachineRecords,
    data: pulumi.Resource,
    given?: ComponentHostInputs,
): HostsPlatform {
    const hosts: Readonly<Record<string, HostInputs>> = given?.hosts ?? config.hosts;
    const endpoint = given?.endpoint ?? controlPlaneEndpoint;
    const specOf = (name: string, role: Role, pool: string): HostSpec => {
        const settings = hosts[name];
        if (settings === undefined) {
            throw new Error(`the configuration has no machine for ${name}`);
        }
        const claimedAs = machines?.[name]?.replace(/^\S+ /, "");
        const adoption = adopted.includes(name) ? (config.adoption ?? "manage") : undefined;
        const { ipv6Address = "", ...rest } = settings;
        return {
            ...rest,
            ...(isDualStack(config) ? { ipv6Address } : {}),
            name,
            role,
            pool,
            generation: generations[name] ?? 0,
            claimedAs,
            adoption,
        };
    };
    const balancer = hosts[loadBalancer];
    const front = hosts[endpointMachine(config)];
    const adminSpec = admin in hosts ? specOf(admin, "bastion", admin) : undefined;
    const forOperator =
        front === undefined || config.controlPlaneEndpoint !== undefined || config.virtualAddress !== undefined
            ? endpoint
            : pulumi
                  .all([endpoint, front.address, front.host])
                  .apply(([text, address, host]) => text.replace(address, host ?? address));
    const platform = {
        clusterName: config.clusterName,
        nodes: [
            ...etcdNames(config).map((name) => specOf(name, "etcd", "etcd")),
            ...poolsOf(config).flatMap(({ name: pool, role, nodes }) => nodes.map((name) => specOf(name, role, pool))),
        ],
        admin: balancer === undefined ? adminSpec : specOf(loadBalancer, loadBalancer, loadBalancer),
        secondLoadBalancer:
            secondLoadBalancer in hosts ? specOf(secondLoadBalancer, loadBalancer, secondLoadBalancer) : undefined,
        virtualAddress: config.virtualAddress,
        hasIngress: config.ingress === "traefik" && balancer !== undefined,
        httpProxy: proxyOf(config),
        isRunning: exists && !isRestored,
        mayBeBooting: given !== undefined,
        endpoint: pulumi.output({ forNodes: endpoint, forOperator }),
        loginKey: config.hostsAgent === true ? undefined : (given?.hostsKey ?? config.hostsKey),
        overAdmin: config.hostsBastion !== undefined,
        jumpHost: given?.jumpHost ?? config.hostsJumpHost,
        origin: restore.origin,
        data,
    };
    return given === undefined
        ? new HostsPlatform("machines", platform, { transformations })
        : new HostsPlatform(
              `${given.prefix}machines`,
              { ...platform, prefix: given.prefix },
              { parent: given.parent, transformations },
          );
}

/**
 * The platform for existing machines, which the stack neither creates nor deletes. Each needs sshd and a user with
 * sudo.
 */
export class HostsPlatform extends pulumi.ComponentResource implements Platform {
    readonly machines: readonly Machine[];
    readonly loadBalancers: readonly Machine[];
    readonly endpoint: pulumi.Output<Endpoint>;
    readonly ingress: pulumi.Output<IngressEndpoint> | undefined;
    readonly wayToEndpoint: readonly pulumi.Resource[];
    readonly movingEndpoint: readonly pulumi.Resource[];
    readonly admin: Machine | undefined;
    readonly jumpHost: Connection | undefined;
    readonly loginKey: pulumi.Output<string>;
    readonly knownHosts: pulumi.Output<string>;
    readonly kubelet = {};
    readonly kubeProxy = {};
    readonly apiServerExtraArgs = {};

    constructor(name: string, args: HostsPlatformArgs, opts?: pulumi.ComponentResourceOptions) {
        super("kubeadm:platforms:Hosts", name, {}, opts);
        const { origin, httpProxy, mayBeBooting, prefix = "" } = args;
        this.loginKey = pulumi.secret(args.loginKey ?? "");
        const loginKey = args.loginKey === undefined ? undefined : this.loginKey;
        // A random id, stored on each machine, that distinguishes this cluster from others of the same name.
        const id = new random.RandomId(`${name}-id`, { byteLength: 8 }, { parent: this });
        const cluster = pulumi.interpolate`${args.clusterName} ${id.hex}`;
        const machine = (spec: HostSpec, over: HostMachineArgs["over"], after: pulumi.Resource[] = []): Machine =>
            new HostMachine(
                `${name}-${spec.name}`,
                { spec, origin, loginKey, cluster, over, prefix, httpProxy, mayBeBooting },
                { parent: this, dependsOn: [args.data, ...after] },
            ).machine;

        this.jumpHost = args.jumpHost && jumpConnection(args.jumpHost, loginKey);
        const jump = this.jumpHost && { name: "hostsJumpHost", connection: this.jumpHost };
        const admins = args.admin === undefined ? [] : [machine(args.admin, jump)];
        const adminResources = admins.map(({ resource }) => resource);
        this.admin = admins[0];
        const over = args.overAdmin ? this.admin : jump;
        const second = args.secondLoadBalancer === undefined ? [] : [machine(args.secondLoadBalancer, over)];
        this.loadBalancers = args.admin?.role === "load-balancer" ? [...admins, ...second] : [];
        // In a running cluster, make the nodes wait for `admin`, the machine that runs kubectl. Otherwise Pulumi could
        // wipe `admin` in the middle of draining a node.
        const after = args.isRunning ? adminResources : [];
        this.machines = args.nodes.map((spec) => machine(spec, over, after));
        const shares = (args.admin ?? args.nodes[0])?.adoption === "observe" ? [] : this.shareAddress(args);
        // Nodes wait for keepalived (`shares`) before they join, except in a running cluster without load balancers.
        // There keepalived runs on the control planes, and replacing control planes A and B would deadlock:
        // - The new A waits for keepalived on all control planes, including the new B.
        // - The new B is set up only after the new A has joined, to keep etcd's quorum.
        this.movingEndpoint = this.loadBalancers.length > 0 || !args.isRunning ? shares : [];
        this.wayToEndpoint = [...adminResources, ...this.movingEndpoint];
        this.knownHosts = knownHosts([...admins, ...second, ...this.machines]);
        this.endpoint = pulumi.output(args.endpoint);
        this.ingress =
            args.hasIngress === true
                ? args.admin && ingressOf(args.virtualAddress, args.admin, this.loadBalancers)
                : undefined;
        this.registerOutputs();
    }

    /** Sets up the virtual IP on the load balancers or, if there are none, on the control planes. */
    private shareAddress({
        clusterName,
        virtualAddress: address,
        httpProxy,
        hasIngress = false,
    }: HostsPlatformArgs): readonly pulumi.Resource[] {
        const controlPlanes = this.machines.filter(({ role }) => role === "control-plane");
        const machines = this.loadBalancers.length > 0 ? this.loadBalancers : controlPlanes;
        return address === undefined
            ? []
            : new VirtualAddress(
                  `${clusterName}-address`,
                  { address, machines, httpProxy, hasIngress },
                  { parent: this },
              ).shares;
    }
}

function jumpConnection(jumpHost: pulumi.Input<JumpHost>, privateKey: pulumi.Output<string> | undefined): Connection {
    const { host, port, user, hostKey } = pulumi.output(jumpHost);
    return { host, port, user, hostKey, ...(privateKey === undefined ? {} : { privateKey }) };
}

function ingressOf(
    virtualAddress: string | undefined,
    balancer: HostSpec,
    balancers: readonly Machine[],
): pulumi.Output<IngressEndpoint> {
    const host = virtualAddress ?? balancer.host ?? balancer.address;
    return pulumi.output({
        address: virtualAddress ?? balancer.address,
        urls: { http: pulumi.interpolate`http://${host}`, https: pulumi.interpolate`https://${host}` },
        proxies: balancers.map(({ address }) => address),
    });
}
