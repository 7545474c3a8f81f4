import * as pulumi from "@pulumi/pulumi";
import * as tls from "@pulumi/tls";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { etcdNames } from "../../../config/rules/etcd";
import { loadBalancer, secondLoadBalancer } from "../../../base/machinesInFront";
import { poolsOf } from "../../../config/pools";
import { apiServerPort } from "../../../base/ports";
import { LocalScript } from "../../machine/localScript";
import { Script } from "../../machine/script";
import { localAddress, pairAddress } from "./addresses";
import { LocalMachine, type LocalMachineArgs, type LocalMachineSpec } from "./machine";
import type { Endpoint, MachineRecords, Platform } from "../platform";
import { knownHosts, type Machine, sshPort } from "../../machine/machine";
import { VirtualAddress } from "../virtualAddress";

const localNetwork = new Script("components/platforms/local/local-network.sh");
const loopback = "127.0.0.1";

/**
 * Settings of a kubelet in a container. The disk and the swap are the computer's own: the disk's fill level says nothing
 * about a node, and swap is not the machine's to turn off. Nor can a container raise its limit of open files.
 */
export const kubeletInContainer = {
    evictionHard: { "imagefs.available": "0%", "nodefs.available": "0%", "nodefs.inodesFree": "0%" },
    failSwapOn: false,
    imageGCHighThresholdPercent: 100,
    maxOpenFiles: 20000,
};

/** Settings of kube-proxy in a container, which cannot set the kernel's connection table. */
export const kubeProxyInContainer = { conntrack: { maxPerCore: 0, min: 0 } };

/** The machines of a configured cluster on this computer. */
export function createLocalPlatform(
    config: ClusterConfig,
    controlPlaneEndpoint: string,
    { hosts, generations, restore }: MachineRecords,
    data: pulumi.Resource,
): LocalPlatform {
    const nodes = poolsOf(config).flatMap(({ name: pool, role, nodes: names, size }) =>
        names.map((name) => ({
            name,
            role,
            pool,
            address: localAddress(config.localSubnet, name, hosts),
            size,
            generation: generations[name] ?? 0,
        })),
    );
    const etcd = etcdNames(config).map((name) => {
        const address = localAddress(config.localSubnet, name);
        return { name, role: "etcd" as const, pool: "etcd", address, size: {}, generation: generations[name] ?? 0 };
    });
    const isPair = config.localLoadBalancers === 2;
    const balancer = (name: typeof loadBalancer | typeof secondLoadBalancer): Spec => {
        const address = (isPair ? pairAddress : localAddress)(config.localSubnet, name);
        return { name, role: loadBalancer, pool: name, address, size: {}, generation: generations[name] ?? 0 };
    };
    return new LocalPlatform("machines", {
        nodes: [...etcd, ...nodes],
        clusterName: `${pulumi.getProject()}-${config.clusterName}`,
        subnet: config.localSubnet,
        apiPort: config.localApiPort,
        sshPort: config.localSshPort,
        loadBalancer: balancer(loadBalancer),
        secondLoadBalancer: isPair ? balancer(secondLoadBalancer) : undefined,
        controlPlaneEndpoint,
        origin: restore.origin,
        data,
    });
}

type Spec = Omit<LocalMachineSpec, "origin">;

export interface LocalPlatformArgs {
    readonly clusterName: string;
    readonly nodes: readonly Spec[];
    /** Network of the machines; nothing on it has a way out. */
    readonly subnet: string;
    /** Port on this computer's 127.0.0.1 that leads to the load balancer. */
    readonly apiPort: number;
    /** The same for its sshd, over which the others are then reached. */
    readonly sshPort: number | undefined;
    readonly loadBalancer: Spec;
    /** What shares the address of the endpoint with it. */
    readonly secondLoadBalancer: Spec | undefined;
    /** `host:port` for the nodes. */
    readonly controlPlaneEndpoint: string;
    /** The restore that the cluster's data began with; empty for none. */
    readonly origin: string;
    /** What its machines are made after. */
    readonly data: pulumi.Resource;
}

/** Machines that are containers on this computer, each with systemd and sshd. */
export class LocalPlatform extends pulumi.ComponentResource implements Platform {
    readonly machines: readonly Machine[];
    readonly loadBalancers: readonly Machine[];
    readonly endpoint: pulumi.Output<Endpoint>;
    readonly wayToEndpoint: readonly pulumi.Resource[];
    readonly movingEndpoint: readonly pulumi.Resource[] = [];
    readonly whenBalancing: (balancers: readonly pulumi.Resource[]) => void;
    readonly admin: Machine;
    readonly loginKey: pulumi.Output<string>;
    readonly knownHosts: pulumi.Output<string>;

    /** Mounted into each machine, whether it was downloaded or built. */
    readonly mirror = "file:///opt/mirror";

    readonly kubelet = kubeletInContainer;
    readonly kubeProxy = kubeProxyInContainer;
    readonly apiServerExtraArgs = {};

    constructor(name: string, args: LocalPlatformArgs, opts?: pulumi.ComponentResourceOptions) {
        super("kubeadm:platforms:Local", name, {}, opts);

        const networkStep = new LocalScript(
            `${name}-network`,
            {
                script: localNetwork,
                values: { NODE: args.clusterName, CLUSTER: args.clusterName, SUBNET: args.subnet },
                triggers: [args.subnet],
            },
            { parent: this },
        );
        const login = new tls.PrivateKey(`${name}-login`, { algorithm: "ED25519" }, { parent: this });
        const { origin, clusterName } = args;
        const dependsOn = [networkStep, args.data];
        const machine = (spec: Spec, own: Partial<LocalMachineArgs> = {}): Machine =>
            new LocalMachine(
                `${name}-${spec.name}`,
                { spec: { ...spec, origin }, publish: "", way: {}, login, clusterName, dependsOn, ...own },
                { parent: this },
            ).machine;

        // The first load balancer is replaced only while the second one serves.
        const [afterSecond, resolve] = pulumi.deferredOutput<pulumi.Resource[]>();
        this.whenBalancing = (balancers) => {
            resolve(pulumi.output([...dependsOn, ...balancers.slice(1), ...this.movingEndpoint.slice(1)]));
        };
        if (args.secondLoadBalancer === undefined) {
            this.admin = machine(args.loadBalancer, entranceOf(args));
            this.loadBalancers = [this.admin];
        } else {
            this.admin = machine(args.loadBalancer, { ...entranceOf(args), dependsOn: afterSecond });
            this.loadBalancers = [this.admin, machine(args.secondLoadBalancer)];
            const shared = { address: localAddress(args.subnet, loadBalancer), machines: this.loadBalancers };
            this.movingEndpoint = new VirtualAddress(`${name}-address`, shared, { parent: this }).shares;
        }
        const overAdmin = { way: { proxy: this.admin.connection }, dependsOn: [...dependsOn, this.admin.resource] };
        this.wayToEndpoint = [this.admin.resource, ...this.movingEndpoint];
        this.machines = args.nodes.map((node) => machine(node, args.sshPort === undefined ? {} : overAdmin));
        this.loginKey = pulumi.secret(login.privateKeyOpenssh);
        this.knownHosts = knownHosts([...this.loadBalancers, ...this.machines]);
        this.endpoint = pulumi.output(endpointOf(args));
        this.registerOutputs();
    }
}

/** What this computer reaches of the first load balancer at ports of its own. */
function entranceOf({ apiPort, sshPort: port }: LocalPlatformArgs): Partial<LocalMachineArgs> {
    const api = `${loopback}:${apiPort}:${apiServerPort}`;
    return port === undefined
        ? { publish: api }
        : { publish: `${api} ${loopback}:${port}:${sshPort}`, way: { host: loopback, port } };
}

/** A published port ends with its container, so the operator of two load balancers takes the way of the nodes. */
function endpointOf({
    controlPlaneEndpoint: forNodes,
    apiPort,
    secondLoadBalancer: second,
}: LocalPlatformArgs): Endpoint {
    return second === undefined
        ? { forNodes, forOperator: `${loopback}:${apiPort}` }
        : { forNodes, forOperator: forNodes, certSAN: loopback };
}
