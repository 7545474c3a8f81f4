import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import { isDualStack } from "../../../base/subnet";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { admin, loadBalancer, secondLoadBalancer } from "../../../base/machinesInFront";
import type { HostSettings } from "./settings";
import { poolsOf } from "../../../config/pools";
import { etcdNames } from "../../../config/rules/etcd";
import { LocalScript } from "../../machine/localScript";
import { loginValues } from "../../machine/login";
import { overSshAfterBoot } from "../../machine/overSsh";
import { readScript, Script } from "../../machine/script";
import type { Endpoint, IngressEndpoint, MachineRecords, Platform } from "../platform";
import { knownHosts, type Machine, type Role } from "../../machine/machine";
import { VirtualAddress } from "../virtualAddress";
import type { HttpProxy } from "../../machine/httpProxy";
import { proxyOf } from "../../../config/proxy";

const claimMachine = new Script(
    "components/platforms/hosts/claim-machine.sh",
    "await-address.sh",
    "used-machine.sh",
    "registry-mirror.sh",
    "clear-machine.sh",
    "keepalived.sh",
);
const takeOverMachine = claimMachine.with("take-over.sh");
const nameCheck = readScript("components/platforms/hosts/refuse-if-replaced.sh").trimEnd();

/** A machine's SSH settings as Pulumi inputs, which may be unknown until the machine is created. */
export type HostInputs = {
    readonly [Field in keyof HostSettings]: pulumi.Input<Exclude<HostSettings[Field], undefined>>;
};

/** An existing machine and its role in the cluster. */
export interface HostSpec extends HostInputs {
    readonly name: string;
    readonly role: Role;
    readonly pool: string;
    /** How many times this machine has been replaced through the config key `replace`. */
    readonly generation: number;
    /**
     * The machine's ID, based on its first SSH host key. If the ID changes, Pulumi replaces the machine.
     * @default the current SSH host key
     */
    readonly claimedAs?: string | undefined;
    /**
     * The value of the config key `adoption`. Set only if the machine was part of an existing cluster that this stack
     * took over. With `adoption: observe`, the stack neither marks the machine as its own nor wipes it on deletion.
     */
    readonly adoption?: ClusterConfig["adoption"];
}

export interface HostsPlatformArgs {
    readonly clusterName: string;
    readonly nodes: readonly HostSpec[];
    /** The machine that runs kubectl: `load-balancer`, or `admin` if the cluster has no HAProxy machine. */
    readonly admin: HostSpec;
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
    const forOperator =
        balancer === undefined || config.controlPlaneEndpoint !== undefined || config.virtualAddress !== undefined
            ? endpoint
            : pulumi
                  .all([endpoint, balancer.address, balancer.host])
                  .apply(([text, address, host]) => text.replace(address, host ?? address));
    const platform = {
        clusterName: config.clusterName,
        nodes: [
            ...etcdNames(config).map((name) => specOf(name, "etcd", "etcd")),
            ...poolsOf(config).flatMap(({ name: pool, role, nodes }) => nodes.map((name) => specOf(name, role, pool))),
        ],
        admin:
            balancer === undefined ? specOf(admin, "bastion", admin) : specOf(loadBalancer, loadBalancer, loadBalancer),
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
    readonly admin: Machine;
    readonly loginKey: pulumi.Output<string>;
    readonly knownHosts: pulumi.Output<string>;
    readonly kubelet = {};
    readonly kubeProxy = {};
    readonly apiServerExtraArgs = {};

    constructor(name: string, args: HostsPlatformArgs, opts?: pulumi.ComponentResourceOptions) {
        super("kubeadm:platforms:Hosts", name, {}, opts);
        const { origin, mayBeBooting, prefix = "" } = args;
        this.loginKey = pulumi.secret(args.loginKey ?? "");
        const loginKey = args.loginKey === undefined ? undefined : this.loginKey;
        // A random id, stored on each machine, that distinguishes this cluster from others of the same name.
        const id = new random.RandomId(`${name}-id`, { byteLength: 8 }, { parent: this });
        const cluster = pulumi.interpolate`${args.clusterName} ${id.hex}`;
        const machine = (spec: HostSpec, over: Machine | undefined, after: pulumi.Resource[] = []): Machine =>
            new HostMachine(
                `${name}-${spec.name}`,
                { spec, origin, loginKey, cluster, over, prefix, mayBeBooting },
                { parent: this, dependsOn: [args.data, ...after] },
            ).machine;

        this.admin = machine(args.admin, undefined);
        const over = args.overAdmin ? this.admin : undefined;
        const second = args.secondLoadBalancer === undefined ? [] : [machine(args.secondLoadBalancer, over)];
        this.loadBalancers = args.admin.role === "load-balancer" ? [this.admin, ...second] : [];
        // In a running cluster, make the nodes wait for `admin`, the machine that runs kubectl. Otherwise Pulumi could
        // wipe `admin` in the middle of draining a node.
        const after = args.isRunning ? [this.admin.resource] : [];
        this.machines = args.nodes.map((spec) => machine(spec, over, after));
        const shares = args.admin.adoption === "observe" ? [] : this.shareAddress(args);
        // Nodes wait for keepalived (`shares`) before they join, except in a running cluster without load balancers.
        // There keepalived runs on the control planes, and replacing control planes A and B would deadlock:
        // - The new A waits for keepalived on all control planes, including the new B.
        // - The new B is set up only after the new A has joined, to keep etcd's quorum.
        this.movingEndpoint = this.loadBalancers.length > 0 || !args.isRunning ? shares : [];
        this.wayToEndpoint = [this.admin.resource, ...this.movingEndpoint];
        this.knownHosts = knownHosts([this.admin, ...second, ...this.machines]);
        this.endpoint = pulumi.output(args.endpoint);
        this.ingress = args.hasIngress === true ? ingressOf(args, this.loadBalancers) : undefined;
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

function ingressOf(
    { virtualAddress, admin: balancer }: HostsPlatformArgs,
    balancers: readonly Machine[],
): pulumi.Output<IngressEndpoint> {
    const host = virtualAddress ?? balancer.host ?? balancer.address;
    return pulumi.output({
        address: virtualAddress ?? balancer.address,
        urls: { http: pulumi.interpolate`http://${host}`, https: pulumi.interpolate`https://${host}` },
        proxies: balancers.map(({ address }) => address),
    });
}

interface HostMachineArgs {
    readonly spec: HostSpec;
    readonly origin: string;
    readonly loginKey: pulumi.Output<string> | undefined;
    /** The cluster name and id, which are written to the machine to mark this cluster as its owner. */
    readonly cluster: pulumi.Output<string>;
    /** The SSH jump host; undefined if this computer connects directly. */
    readonly over: Machine | undefined;
    readonly prefix: string;
    readonly mayBeBooting: boolean;
}

/**
 * Reserves an existing machine for this stack. Creating the resource marks the machine as in use; deleting the resource
 * wipes the cluster's data from the machine.
 */
class HostMachine extends pulumi.ComponentResource {
    readonly machine: Machine;

    constructor(
        name: string,
        { spec, origin, loginKey, cluster, over, prefix, mayBeBooting }: HostMachineArgs,
        opts: pulumi.ComponentResourceOptions,
    ) {
        const { name: node, role, pool, address, host = address, port, user, hostKey } = spec;
        const claimedAs = pulumi.output(hostKey).apply((key) => spec.claimedAs ?? key);
        const identity = { address, hostKey: claimedAs, ...replacementInputs(spec, origin) };
        const identityText = pulumi.output(identity).apply((parts) => Object.values(parts).join(" "));
        const way = { host, ...(port === undefined ? {} : { port }), user };
        const description = { ...way, ...(over === undefined ? {} : { over: over.name }), ...identity };
        super("kubeadm:platforms:HostMachine", name, description, opts);

        const proxy = over === undefined ? {} : { proxy: over.connection };
        const connection = { ...way, ...(loginKey === undefined ? {} : { privateKey: loginKey }), hostKey, ...proxy };
        const script = spec.adoption === undefined ? claimMachine : takeOverMachine;
        const claim = (): LocalScript =>
            new LocalScript(
                name,
                {
                    script: overSshAfterBoot,
                    values: {
                        NODE: node,
                        MAY_BE_BOOTING: mayBeBooting,
                        REMOTE_SCRIPT: pulumi.all([cluster, identityText, address]).apply(([text, own, ip]) =>
                            script.pack({
                                NODE: node,
                                CLUSTER: text,
                                IDENTITY: own,
                                ADDRESS: ip,
                                ROLE: role,
                                NAME_CHECK: nameCheck,
                            }),
                        ),
                        ...loginValues(connection),
                    },
                    triggers: Object.entries(identity).map(([part, value]) => pulumi.interpolate`${part} ${value}`),
                    deletesWithLatest: true,
                },
                pulumi.mergeOptions({ parent: this }, { dependsOn: opts.dependsOn ?? [] }),
            );
        const resource = spec.adoption === "observe" ? undefined : claim();
        this.machine = {
            name: node,
            ...(prefix === "" ? {} : { prefix }),
            role,
            pool,
            isCleared: true,
            connection,
            address: pulumi.output(address),
            ipv6Address: spec.ipv6Address,
            // `resource` marks the machine as in use, and wipes the machine when deleted. Its ID is included only so
            // that everything on the machine depends on `resource`.
            identity: pulumi.all([resource?.id, identityText]).apply(([, text]) => text),
            resource: resource ?? this,
        };
        this.registerOutputs();
    }
}

/**
 * Returns replacement triggers. When one changes, Pulumi wipes the machine and sets it up again.
 * `generation` counts the replacements that the user requested. `origin` is the id of the last etcd restore.
 */
function replacementInputs({ generation }: HostSpec, origin: string): Readonly<Record<string, number | string>> {
    return {
        ...(generation === 0 ? {} : { generation }),
        ...(origin === "" ? {} : { restore: origin }),
    };
}
