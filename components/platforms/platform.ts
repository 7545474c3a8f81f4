import type * as pulumi from "@pulumi/pulumi";
import type { Machine } from "../machine/machine";

/** The addresses of the API server, as `host:port`. */
export interface Endpoint {
    /** The address that nodes and pods use; kubeadm's controlPlaneEndpoint. */
    readonly forNodes: string;
    /** The address at which the user reaches the API server from their own computer. */
    readonly forOperator: string;
    /**
     * An extra SAN for the API server certificates: the name or IP that users connect to. Defaults to the host part of
     * `forOperator`.
     */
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
    /** On platform `local`: the IP addresses of worker pool nodes, as offsets in the subnet (40 for 172.30.0.40). */
    readonly hosts: Readonly<Record<string, number>>;
    /** Each machine's replacement counter, from the config key `replace`. A missing entry means 0. */
    readonly generations: Readonly<Record<string, number>>;
    /**
     * On platform `hosts`: each machine's id. It consists of the `address`, `hostKey` and `identity` settings that the
     * machine had when it was added, joined by spaces.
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
}

/** The machines, endpoint and settings that a platform provides to the cluster. */
export interface Platform {
    /** Machines that become nodes or external etcd members. */
    readonly machines: readonly Machine[];
    /** Machines that run HAProxy; empty if the platform has its own load balancer or needs none. */
    readonly loadBalancers: readonly Machine[];
    /**
     * A callback that takes the resources that install HAProxy. It makes the machine `load-balancer` wait for HAProxy
     * on `load-balancer-2`, so that Pulumi never replaces both load balancers at once.
     */
    readonly whenBalancing?: (balancers: readonly pulumi.Resource[]) => void;
    readonly endpoint: pulumi.Output<Endpoint>;
    /** Where clients reach the ingress. Undefined if ingress is off or the user provides the load balancer. */
    readonly ingress?: pulumi.Output<IngressEndpoint> | undefined;
    /** Resources that must exist before a machine can reach the control plane endpoint. */
    readonly wayToEndpoint: readonly pulumi.Resource[];
    /** The Pulumi resources that set up keepalived. Nodes wait for them before using the cluster's virtual IP. */
    readonly movingEndpoint?: readonly pulumi.Resource[];
    /** The machine on which scripts run kubectl: the load balancer, the bastion, or the host named `admin`. */
    readonly admin: Machine;
    /** The URL of the platform's own software mirror, such as file:///opt/mirror. Overrides the config key `mirror`. */
    readonly mirror?: string;
    /** Kubelet and kube-proxy settings that this platform's machines need. */
    readonly kubelet: Readonly<Record<string, unknown>>;
    readonly kubeProxy: Readonly<Record<string, unknown>>;
    /** kube-apiserver flags that the platform's load balancer needs. The user's flags take precedence. */
    readonly apiServerExtraArgs: Readonly<Record<string, string>>;
    /** The SSH private key for all machines, in OpenSSH format. Secret. */
    readonly loginKey: pulumi.Output<string>;
    /** The SSH private key for the user's own bastion, if any. All other machines use `loginKey`. Secret. */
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
    /**
     * Creates the autoscaling pools. `userData` renders the script with which a pool's instances join the cluster.
     * `members` are the resources to wait for, so that the fixed nodes join first.
     */
    readonly makeSelfJoining?: (
        userData: (pool: SelfJoiningPool) => pulumi.Output<string>,
        members: readonly pulumi.Resource[],
    ) => void;
}
