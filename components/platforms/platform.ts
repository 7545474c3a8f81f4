import type * as pulumi from "@pulumi/pulumi";
import type { Connection, Machine } from "../machine/machine";
import { type Admin, peersOf } from "../machine/peers";
import type { Embedded } from "../machine/script";

/** The addresses of the API server, as `host:port`. */
export interface Endpoint {
    /** The address that nodes and pods use; kubeadm's controlPlaneEndpoint. */
    readonly forNodes: string;
    /** The address at which the user reaches the API server from their own computer. */
    readonly forOperator: string;
    /** An extra SAN for the API server certificates. Defaults to the host that the user connects to. */
    readonly certSAN?: string;
}

/** The load balancer in front of the ingress controller. */
export interface IngressEndpoint {
    /** The IP address or DNS name that serves ports 80 and 443. */
    readonly address: string;
    /** The base URLs at which the user reaches the ingress from their own computer. @default built from `address` */
    readonly urls?: { readonly http: string; readonly https: string };
    /** The addresses or CIDRs from which PROXY protocol headers are trusted. */
    readonly proxies: readonly string[];
}

/** A kubelet image credential provider plugin. */
export interface CredentialProvider {
    /** Name of the plugin's binary, as used in `downloads` and `config`. */
    readonly name: string;
    /**
     * Where to download the binary: one "NAME ARCHITECTURE PATH SHA256 CHECKSUM_FILE" entry per CPU architecture.
     * SHA256 is the pinned checksum, or "-" if there is none. CHECKSUM_FILE is the path of the published checksum.
     */
    readonly downloads: readonly string[];
    /** A CredentialProviderConfig, as YAML. */
    readonly config: string;
}

/**
 * An autoscaling pool. Its instances join by themselves on boot, so this program knows only the pool's settings, not
 * the individual machines.
 */
export interface SelfJoiningPool {
    readonly name: string;
    readonly labels: Readonly<Record<string, string>>;
    /** Taints, as "key=value:Effect" or "key:Effect". */
    readonly taints: readonly string[];
    /** KubeletConfiguration fields that override the cluster-wide ones. */
    readonly kubelet: Readonly<Record<string, unknown>>;
    /** containerd TOML that overrides the cluster-wide settings. */
    readonly containerd: string;
    /** Name of the SSM parameter from which instances read the join token. */
    readonly parameter: string;
    /** Names of the Auto Scaling group and of the lifecycle hook that waits for an instance to join. */
    readonly group: string;
    readonly hook: string;
}

/** What the stack remembers about its machines from one `pulumi up` to the next. */
export interface MachineRecords {
    /** On platform `local`: the last octet of each worker pool node's IP address, such as `{"gpu-1": 40}`. */
    readonly hosts: Readonly<Record<string, number>>;
    /**
     * How often the user has asked to replace each machine, by machine name. A missing entry means 0. Raising the
     * number makes Pulumi replace the machine.
     */
    readonly generations: Readonly<Record<string, number>>;
    /**
     * On platform `hosts`: the IP address and SSH host key that each machine had when it was added, such as
     * "10.0.0.11 ssh-ed25519 AAAA...". The machine's optional `identity` setting is appended. That setting is a string
     * that the user changes when the server is rebuilt.
     */
    readonly machines?: Readonly<Record<string, string>>;
    /** On platform `hosts`: the machines that were already in the cluster when this stack adopted it. */
    readonly adopted?: readonly string[];
    /** `origin` is an id of the last etcd restore. When it changes, all machines are recreated. */
    readonly restore: { readonly origin: string };
    /** Whether an earlier `pulumi up` finished creating the cluster. @default false */
    readonly exists?: boolean;
    /** Whether this `pulumi up` rebuilds the cluster from an etcd snapshot. @default false */
    readonly isRestored?: boolean;
    /** The names of the resources in the Pulumi state. @default none */
    readonly existingResources?: ReadonlySet<string>;
    /** For the platform's component. They keep unchanged steps from rerunning, and track which steps ran. */
    readonly transformations?: pulumi.ResourceTransformation[];
}

/** The machines, endpoint and settings that a platform provides to the cluster. */
export interface Platform {
    /** Machines that become nodes or external etcd members. */
    readonly machines: readonly Machine[];
    /** Machines that run HAProxy; empty if the platform has its own load balancer or needs none. */
    readonly loadBalancers: readonly Machine[];
    /**
     * A callback that receives the Pulumi resources that set up HAProxy, one per load balancer. Platform `local` needs
     * them to replace its two load balancers one at a time.
     */
    readonly whenBalancing?: (balancers: readonly pulumi.Resource[]) => void;
    readonly endpoint: pulumi.Output<Endpoint>;
    /** Where clients reach the ingress. Undefined if ingress is off or the user provides the load balancer. */
    readonly ingress?: pulumi.Output<IngressEndpoint> | undefined;
    /** Resources that must exist before a machine can reach the control plane endpoint. */
    readonly wayToEndpoint: readonly pulumi.Resource[];
    /** The resources that set up the virtual IP, which moves between machines. Nodes wait for these resources. */
    readonly movingEndpoint?: readonly pulumi.Resource[];
    /**
     * The machine on which scripts run kubectl. On AWS, this is the bastion. Elsewhere it is the first load balancer,
     * or the host named `admin` if the cluster has no load balancer machine. Undefined if it has neither.
     */
    readonly admin: Machine | undefined;
    /** The user's own jump host, which is not a machine of the cluster. */
    readonly jumpHost?: Connection | undefined;
    /** The URL of the platform's own software mirror, such as file:///opt/mirror. Overrides the config key `mirror`. */
    readonly mirror?: string;
    /** Kubelet and kube-proxy settings that this platform's machines need. */
    readonly kubelet: Readonly<Record<string, unknown>>;
    readonly kubeProxy: Readonly<Record<string, unknown>>;
    /** kube-apiserver flags that the platform's load balancer needs. The user's flags take precedence. */
    readonly apiServerExtraArgs: Readonly<Record<string, string>>;
    /** The SSH private key for all machines, in OpenSSH format. Secret. */
    readonly loginKey: pulumi.Output<string>;
    /**
     * The SSH private key for the `admin` machine, which runs kubectl. Set only if that machine is a bastion that the
     * user provides; otherwise `loginKey` is used. Secret.
     */
    readonly adminKey?: pulumi.Output<string>;
    /** The host keys of all machines, as lines of a known_hosts file. */
    readonly knownHosts: pulumi.Output<string>;
    /** Flags for every kubelet, without leading dashes. */
    readonly kubeletArgs?: Readonly<Record<string, string>>;
    readonly credentialProvider?: CredentialProvider;
    /** Manifests of the platform's addons, by addon name. */
    readonly addons?: Readonly<Record<string, string>>;
    /** On AWS: the default region of the snapshot bucket, and the IAM policies that let machines upload to it. */
    readonly s3?: { readonly region: string; readonly grants: readonly pulumi.Resource[] };
    /** Creates the autoscaling pools, whose instances join the cluster by themselves. */
    readonly makeSelfJoining?: (
        /** Renders the boot script that joins an instance to the cluster. */
        userData: (pool: SelfJoiningPool) => pulumi.Output<Embedded>,
        /** The autoscaling pools depend on these resources, so that the fixed nodes join first. */
        members: readonly pulumi.Resource[],
    ) => void;
}

export function adminOf({ admin, machines }: Platform): Admin {
    const controlPlanes = machines.filter(({ role }) => role === "control-plane");
    return admin ?? { name: "control planes", connection: peersOf(controlPlanes) };
}

/** All machines of a platform, each once. */
export function machinesOf({ admin, loadBalancers, machines }: Platform): Machine[] {
    return [...new Set([admin ?? [], loadBalancers, machines].flat())];
}
