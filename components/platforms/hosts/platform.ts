import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { admin, loadBalancer, secondLoadBalancer } from "../../../base/machinesInFront";
import type { HostSettings } from "./settings";
import { poolsOf } from "../../../config/pools";
import { etcdNames } from "../../../config/rules/etcd";
import { LocalScript } from "../../machine/localScript";
import { loginValues } from "../../machine/login";
import { overSsh } from "../../machine/overSsh";
import { readScript, Script } from "../../machine/script";
import type { Endpoint, MachineRecords, Platform } from "../platform";
import { knownHosts, type Machine, type Role } from "../../machine/machine";
import { VirtualAddress } from "../virtualAddress";
import type { HttpProxy } from "../../machine/httpProxy";
import { proxyOf } from "../../../config/proxy";

const claimMachine = new Script(
    "components/platforms/hosts/claim-machine.sh",
    "used-machine.sh",
    "registry-mirror.sh",
    "clear-machine.sh",
    "keepalived.sh",
);
const nameCheck = readScript("components/platforms/hosts/keeps-its-name.sh").trimEnd();

/** How a machine is reached; some of it may be known only when the machine is made. */
export type HostInputs = {
    readonly [Field in keyof HostSettings]: pulumi.Input<Exclude<HostSettings[Field], undefined>>;
};

/** A machine that is there, and what it becomes. */
export interface HostSpec extends HostInputs {
    readonly name: string;
    readonly role: Role;
    /** Name of the pool that it belongs to. */
    readonly pool: string;
    /** How often it was asked to be another machine. */
    readonly generation: number;
}

export interface HostsPlatformArgs {
    readonly clusterName: string;
    readonly nodes: readonly HostSpec[];
    /** Where kubectl runs: the load balancer, or a machine in front of another one. */
    readonly admin: HostSpec;
    /** What shares the virtual address with the load balancer. */
    readonly secondLoadBalancer: HostSpec | undefined;
    /** IPv4 address that moves between load balancers, or without any between control planes. */
    readonly virtualAddress: string | undefined;
    /** What packages are installed through. */
    readonly httpProxy?: HttpProxy | undefined;
    /** Whether the cluster runs, so that its endpoint answers already. */
    readonly isRunning: boolean;
    readonly endpoint: pulumi.Input<Endpoint>;
    /** The private key that opens all machines. */
    readonly loginKey: pulumi.Input<string>;
    /** Whether the others are reached over the admin machine. */
    readonly overAdmin: boolean;
    /** The restore that the cluster's data began with; empty for none. */
    readonly origin: string;
    /** What its machines are made after. */
    readonly data: pulumi.Resource;
    /** What names of the machines' resources begin with. @default nothing */
    readonly prefix?: string;
}

/** What another program than this one gives, in the place of texts of the configuration. */
export interface GivenHosts {
    readonly hosts: Readonly<Record<string, HostInputs>>;
    readonly hostsKey: pulumi.Input<string>;
    /** `host:port`, as the nodes see it. */
    readonly endpoint: pulumi.Input<string>;
    readonly prefix: string;
    readonly parent: pulumi.Resource;
}

/** The machines of the configuration. */
export function createHostsPlatform(
    config: ClusterConfig,
    controlPlaneEndpoint: string,
    { generations, restore, exists = false, isRestored = false }: MachineRecords,
    data: pulumi.Resource,
    given?: GivenHosts,
): HostsPlatform {
    const hosts: Readonly<Record<string, HostInputs>> = given?.hosts ?? config.hosts;
    const endpoint = given?.endpoint ?? controlPlaneEndpoint;
    const specOf = (name: string, role: Role, pool: string): HostSpec => {
        const settings = hosts[name];
        if (settings === undefined) {
            throw new Error(`the configuration has no machine for ${name}`);
        }
        return { ...settings, name, role, pool, generation: generations[name] ?? 0 };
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
        httpProxy: proxyOf(config),
        isRunning: exists && !isRestored,
        endpoint: pulumi.output({ forNodes: endpoint, forOperator }),
        loginKey: given?.hostsKey ?? config.hostsKey ?? "",
        overAdmin: config.hostsBastion !== undefined,
        origin: restore.origin,
        data,
    };
    return given === undefined
        ? new HostsPlatform("machines", platform)
        : new HostsPlatform(`${given.prefix}machines`, { ...platform, prefix: given.prefix }, { parent: given.parent });
}

/** Machines that are there before the stack and after it, each with sshd and a user who may use sudo. */
export class HostsPlatform extends pulumi.ComponentResource implements Platform {
    readonly machines: readonly Machine[];
    readonly loadBalancers: readonly Machine[];
    readonly endpoint: pulumi.Output<Endpoint>;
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
        const { origin, prefix = "" } = args;
        this.loginKey = pulumi.secret(args.loginKey);
        // By it a machine knows its cluster from another one of the same name.
        const id = new random.RandomId(`${name}-id`, { byteLength: 8 }, { parent: this });
        const cluster = pulumi.interpolate`${args.clusterName} ${id.hex}`;
        const machine = (spec: HostSpec, over: Machine | undefined): Machine =>
            new HostMachine(
                `${name}-${spec.name}`,
                { spec, origin, loginKey: this.loginKey, cluster, over, prefix },
                { parent: this, dependsOn: args.data },
            ).machine;

        this.admin = machine(args.admin, undefined);
        const over = args.overAdmin ? this.admin : undefined;
        const second = args.secondLoadBalancer === undefined ? [] : [machine(args.secondLoadBalancer, over)];
        this.loadBalancers = args.admin.role === "load-balancer" ? [this.admin, ...second] : [];
        this.machines = args.nodes.map((spec) => machine(spec, over));
        const shares = this.shareAddress(args);
        // A control plane that is replaced waits for others to join, which cannot wait for it.
        this.movingEndpoint = this.loadBalancers.length > 0 || !args.isRunning ? shares : [];
        this.wayToEndpoint = [this.admin.resource, ...this.movingEndpoint];
        this.knownHosts = knownHosts([this.admin, ...second, ...this.machines]);
        this.endpoint = pulumi.output(args.endpoint);
        this.registerOutputs();
    }

    /** The parts that machines have in the virtual address: the load balancers, or without any the control planes. */
    private shareAddress({
        clusterName,
        virtualAddress: address,
        httpProxy,
    }: HostsPlatformArgs): readonly pulumi.Resource[] {
        const controlPlanes = this.machines.filter(({ role }) => role === "control-plane");
        const machines = this.loadBalancers.length > 0 ? this.loadBalancers : controlPlanes;
        return address === undefined
            ? []
            : new VirtualAddress(`${clusterName}-address`, { address, machines, httpProxy }, { parent: this }).shares;
    }
}

interface HostMachineArgs {
    readonly spec: HostSpec;
    readonly origin: string;
    readonly loginKey: pulumi.Output<string>;
    /** What a machine of the cluster notes of it. */
    readonly cluster: pulumi.Output<string>;
    /** What the way to it leads over, unless this computer reaches it itself. */
    readonly over: Machine | undefined;
    readonly prefix: string;
}

/** A machine for as long as the stack has it: claimed when it comes, and cleared when it leaves. */
class HostMachine extends pulumi.ComponentResource {
    readonly machine: Machine;

    constructor(
        name: string,
        { spec, origin, loginKey, cluster, over, prefix }: HostMachineArgs,
        opts: pulumi.ComponentResourceOptions,
    ) {
        const { name: node, role, pool, address, host = address, port, user, hostKey } = spec;
        const identity = { address, hostKey, ...changes(spec, origin) };
        const identityText = pulumi.output(identity).apply((parts) => Object.values(parts).join(" "));
        const way = { host, ...(port === undefined ? {} : { port }), user };
        const description = { ...way, ...(over === undefined ? {} : { over: over.name }), ...identity };
        super("kubeadm:platforms:HostMachine", name, description, opts);

        const proxy = over === undefined ? {} : { proxy: over.connection };
        const connection = { ...way, privateKey: loginKey, hostKey, ...proxy };
        const resource = new LocalScript(
            name,
            {
                script: overSsh,
                values: {
                    NODE: node,
                    CLAIM: pulumi.all([cluster, identityText]).apply(([text, own]) =>
                        claimMachine.pack({
                            NODE: node,
                            CLUSTER: text,
                            IDENTITY: own,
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
        this.machine = {
            name: node,
            ...(prefix === "" ? {} : { prefix }),
            role,
            pool,
            isCleared: true,
            connection,
            address: pulumi.output(address),
            // Steps on it come after its claim, and go before it is cleared.
            identity: pulumi.all([resource.id, identityText]).apply(([, text]) => text),
            resource,
        };
        this.registerOutputs();
    }
}

/** What makes it another machine beside its address and its host key, as far as there is any of it. */
function changes({ generation }: HostSpec, origin: string): Readonly<Record<string, number | string>> {
    return {
        ...(generation === 0 ? {} : { generation }),
        ...(origin === "" ? {} : { restore: origin }),
    };
}
