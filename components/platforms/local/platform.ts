import * as pulumi from "@pulumi/pulumi";
import * as tls from "@pulumi/tls";
import { isDualStack } from "../../../base/subnet";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { etcdNames } from "../../../config/rules/etcd";
import { loadBalancer, secondLoadBalancer } from "../../../base/machinesInFront";
import { poolsOf } from "../../../config/pools";
import { apiServerPort, ingressPorts } from "../../../base/ports";
import { LocalScript } from "../../machine/localScript";
import { Script } from "../../machine/script";
import { localAddress, localIpv6Address, localIpv6Subnet, pairAddress } from "./addresses";
import { LocalMachine, type LocalMachineArgs, type LocalMachineSpec } from "./machine";
import type { Endpoint, IngressEndpoint, MachineRecords, Platform } from "../platform";
import { knownHosts, type Machine, sshPort } from "../../machine/machine";
import { WorkerMachines } from "./workerMachines";
import { VirtualAddress } from "../virtualAddress";

const localNetwork = new Script("components/platforms/local/local-network.sh");
const loopback = "127.0.0.1";

/**
 * Kubelet settings for running in a container. Disk-based eviction and image garbage collection are off, because the
 * kubelet sees the host's disk usage. Swap is allowed, because only the host can turn it off. `maxOpenFiles` is low,
 * because a container cannot raise its open file limit.
 */
export const kubeletInContainer = {
    evictionHard: { "imagefs.available": "0%", "nodefs.available": "0%", "nodefs.inodesFree": "0%" },
    failSwapOn: false,
    imageGCHighThresholdPercent: 100,
    maxOpenFiles: 20000,
};

/** kube-proxy settings for running in a container, which cannot resize the kernel's conntrack table. */
export const kubeProxyInContainer = { conntrack: { maxPerCore: 0, min: 0 } };

/** Creates the cluster's machines as containers on this computer. */
export function createLocalPlatform(
    config: ClusterConfig,
    controlPlaneEndpoint: string,
    { hosts, generations, restore, existingResources = new Set(), transformations = [] }: MachineRecords,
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
    const args = {
        nodes: [...etcd, ...nodes],
        clusterName: `${pulumi.getProject()}-${config.clusterName}`,
        subnet: config.localSubnet,
        hasInternet: config.localInternet !== false,
        hasIpv6: isDualStack(config),
        apiPort: config.localApiPort,
        webPorts:
            config.ingress === "traefik" ? { http: config.localHttpPort, https: config.localHttpsPort } : undefined,
        sshPort: config.localSshPort,
        loadBalancer: balancer(loadBalancer),
        secondLoadBalancer: isPair ? balancer(secondLoadBalancer) : undefined,
        controlPlaneEndpoint,
        origin: restore.origin,
        existingResources,
        data,
    };
    return new LocalPlatform("machines", args, { transformations });
}

type Spec = Omit<LocalMachineSpec, "origin">;

export interface LocalPlatformArgs {
    readonly clusterName: string;
    readonly nodes: readonly Spec[];
    /** CIDR of the machines' Docker network. */
    readonly subnet: string;
    /** Whether that network has egress. @default false */
    readonly hasInternet?: boolean;
    /** Whether the machines also get IPv6 addresses. @default false */
    readonly hasIpv6?: boolean;
    /** Localhost port that forwards to the load balancer's port 6443. */
    readonly apiPort: number;
    /**
     * Port on 127.0.0.1 that is forwarded to the load balancer's sshd. If set, the load balancer is the SSH jump host.
     */
    readonly sshPort: number | undefined;
    /** Localhost ports that forward to the load balancer's ports 80 and 443; undefined if ingress is off. */
    readonly webPorts?: Readonly<Record<"http" | "https", number>> | undefined;
    readonly loadBalancer: Spec;
    /** The second HAProxy machine, which shares the virtual IP with the first. */
    readonly secondLoadBalancer: Spec | undefined;
    /** The `host:port` at which nodes reach the API server. */
    readonly controlPlaneEndpoint: string;
    /** Id of the cluster's last etcd restore; empty if there was none. */
    readonly origin: string;
    /** A resource that Pulumi replaces whenever an etcd snapshot is restored. All machines depend on it. */
    readonly data: pulumi.Resource;
    /** The names of the resources in the Pulumi state. */
    readonly existingResources: ReadonlySet<string>;
}

/** Machines that are containers on this computer, each with systemd and sshd. */
export class LocalPlatform extends pulumi.ComponentResource implements Platform {
    readonly machines: readonly Machine[];
    readonly loadBalancers: readonly Machine[];
    readonly endpoint: pulumi.Output<Endpoint>;
    readonly ingress: pulumi.Output<IngressEndpoint> | undefined;
    readonly wayToEndpoint: readonly pulumi.Resource[];
    readonly movingEndpoint: readonly pulumi.Resource[] = [];
    readonly whenBalancing: (balancers: readonly pulumi.Resource[]) => void;
    readonly admin: Machine;
    readonly loginKey: pulumi.Output<string>;
    readonly knownHosts: pulumi.Output<string>;

    /** Where machines get their software from: a directory on the Docker host that every container mounts. */
    readonly mirror = "file:///opt/mirror";

    readonly kubelet = kubeletInContainer;
    readonly kubeProxy = kubeProxyInContainer;
    readonly apiServerExtraArgs = {};

    constructor(name: string, args: LocalPlatformArgs, opts?: pulumi.ComponentResourceOptions) {
        super("kubeadm:platforms:Local", name, {}, opts);

        const ipv6Subnet = args.hasIpv6 ? localIpv6Subnet(args.subnet) : "";
        const networkStep = new LocalScript(
            `${name}-network`,
            {
                script: localNetwork,
                values: {
                    NODE: args.clusterName,
                    CLUSTER: args.clusterName,
                    SUBNET: args.subnet,
                    IPV6_SUBNET: ipv6Subnet,
                    INTERNET: args.hasInternet === true,
                },
                triggers: [args.subnet],
            },
            { parent: this },
        );
        const login = new tls.PrivateKey(`${name}-login`, { algorithm: "ED25519" }, { parent: this });
        const { origin, clusterName, existingResources } = args;
        const dependsOn = [networkStep, args.data];
        const workers = new WorkerMachines(`${name}-workers`, { login, existingResources }, { parent: this });
        const machine = (spec: Spec, own: Partial<LocalMachineArgs> = {}): Machine => {
            const ipv6Address = args.hasIpv6 ? localIpv6Address(args.subnet, spec.address) : undefined;
            const all = {
                spec: { ...spec, ipv6Address, origin },
                publish: "",
                way: {},
                login,
                clusterName,
                dependsOn,
                ...own,
            };
            return spec.role === "worker"
                ? workers.add(`${name}-${spec.name}`, all)
                : new LocalMachine(`${name}-${spec.name}`, all, { parent: this }).machine;
        };

        // With two load balancers, make the first wait until HAProxy and keepalived are set up on the second. The
        // second can then serve the API while Pulumi replaces the first.
        const [afterSecond, resolve] = pulumi.deferredOutput<pulumi.Resource[]>();
        this.whenBalancing = (balancers) => {
            resolve(pulumi.output([...dependsOn, ...balancers.slice(1), ...this.movingEndpoint.slice(1)]));
        };
        if (args.secondLoadBalancer === undefined) {
            this.admin = machine(args.loadBalancer, publishedPorts(args));
            this.loadBalancers = [this.admin];
        } else {
            this.admin = machine(args.loadBalancer, { ...publishedPorts(args), dependsOn: afterSecond });
            this.loadBalancers = [this.admin, machine(args.secondLoadBalancer)];
            const shared = {
                address: localAddress(args.subnet, loadBalancer),
                machines: this.loadBalancers,
                hasIngress: args.webPorts !== undefined,
            };
            this.movingEndpoint = new VirtualAddress(`${name}-address`, shared, { parent: this }).shares;
        }
        const way = args.sshPort === undefined ? {} : { proxy: this.admin.connection };
        this.wayToEndpoint = [this.admin.resource, ...this.movingEndpoint];
        // Make the nodes wait for the first load balancer (`this.admin`), which runs `kubectl drain`. Otherwise an
        // update that replaces all machines could delete the load balancer in the middle of a drain.
        this.machines = args.nodes.map((node) =>
            machine(node, { way, dependsOn: [...dependsOn, this.admin.resource] }),
        );
        this.loginKey = pulumi.secret(login.privateKeyOpenssh);
        this.knownHosts = knownHosts([...this.loadBalancers, ...this.machines]);
        this.endpoint = pulumi.output(endpointOf(args));
        this.ingress = ingressOf(args);
        this.registerOutputs();
    }
}

/**
 * Returns the Docker port mappings from 127.0.0.1 to the first load balancer's container. If `sshPort` is set, Pulumi's
 * SSH connection also uses a mapped port.
 */
function publishedPorts({ apiPort, sshPort: port, webPorts }: LocalPlatformArgs): Partial<LocalMachineArgs> {
    const web =
        webPorts === undefined
            ? []
            : [`${webPorts.http}:${ingressPorts.http}`, `${webPorts.https}:${ingressPorts.https}`];
    const publish = [`${apiPort}:${apiServerPort}`, ...web].map((ports) => `${loopback}:${ports}`).join(" ");
    return port === undefined
        ? { publish }
        : { publish: `${publish} ${loopback}:${port}:${sshPort}`, way: { host: loopback, port } };
}

/**
 * The API endpoints. With two load balancers the user's kubeconfig points to the virtual IP, because the port that
 * Docker publishes on localhost works only while the first load balancer is running.
 */
function endpointOf({
    controlPlaneEndpoint: forNodes,
    apiPort,
    secondLoadBalancer: second,
}: LocalPlatformArgs): Endpoint {
    return second === undefined
        ? { forNodes, forOperator: `${loopback}:${apiPort}` }
        : { forNodes, forOperator: forNodes, certSAN: loopback };
}

/** The ingress endpoint. Its URLs use the virtual IP if there are two load balancers, and localhost otherwise. */
function ingressOf({
    webPorts,
    subnet,
    loadBalancer: first,
    secondLoadBalancer: second,
}: LocalPlatformArgs): pulumi.Output<IngressEndpoint> | undefined {
    if (webPorts === undefined) {
        return undefined;
    }
    const address = localAddress(subnet, loadBalancer);
    const urls = { http: `http://${loopback}:${webPorts.http}`, https: `https://${loopback}:${webPorts.https}` };
    return pulumi.output(
        second === undefined
            ? { address, urls, proxies: [first.address] }
            : { address, proxies: [first.address, second.address] },
    );
}
