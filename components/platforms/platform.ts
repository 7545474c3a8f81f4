import type * as pulumi from "@pulumi/pulumi";
import type { Machine } from "../machine/machine";

/** Where the API server is reached, as `host:port`. */
export interface Endpoint {
    /** By nodes and pods; kubeadm's controlPlaneEndpoint. */
    readonly forNodes: string;
    /** By the operator's computer. */
    readonly forOperator: string;
    /** What certificates name beside the nodes' endpoint. @default the operator's host */
    readonly certSAN?: string;
}

/** A plugin of the kubelet that knows a login of a registry. */
export interface CredentialProvider {
    /** The name of its program, in the lines of its downloads and in its configuration. */
    readonly name: string;
    /** As a script takes them: name, architecture, path, checksum or "-", checksums. */
    readonly downloads: readonly string[];
    /** A CredentialProviderConfig, as YAML. */
    readonly config: string;
}

/** Machines that join by themselves, of which the program knows only what they have in common. */
export interface SelfJoiningPool {
    readonly name: string;
    readonly labels: Readonly<Record<string, string>>;
    /** "key=value:Effect" or "key:Effect". */
    readonly taints: readonly string[];
    /** Fields of KubeletConfiguration over those of the cluster. */
    readonly kubelet: Readonly<Record<string, unknown>>;
    /** TOML for containerd, over that of the cluster. */
    readonly containerd: string;
    /** Where its machines find their token. */
    readonly parameter: string;
    /** The group that makes its machines, and the hook by which that waits until one has joined. */
    readonly group: string;
    readonly hook: string;
}

/** What a stack remembers of its machines from one update to the next. */
export interface MachineRecords {
    /** Hosts of local machines whose names do not say them. */
    readonly hosts: Readonly<Record<string, number>>;
    /** How often the key `replace` gave a node another machine, by name; a name that is missing stands for never. */
    readonly generations: Readonly<Record<string, number>>;
    /** Another origin of the cluster's data makes all machines anew. */
    readonly restore: { readonly origin: string };
    /** Whether the cluster was completed before. @default false */
    readonly exists?: boolean;
    /** Whether this update is a restore. @default false */
    readonly isRestored?: boolean;
}

/** What a platform gives to the cluster. */
export interface Platform {
    /** Machines that become nodes, or members of external etcd. */
    readonly machines: readonly Machine[];
    /** Where HAProxy is set up; none where the platform brings a load balancer of its own, or needs none. */
    readonly loadBalancers: readonly Machine[];
    /** Is told of HAProxy on each of them, where a machine waits for another one to serve. */
    readonly whenBalancing?: (balancers: readonly pulumi.Resource[]) => void;
    readonly endpoint: pulumi.Output<Endpoint>;
    /** What a machine's way to the endpoint needs. */
    readonly wayToEndpoint: readonly pulumi.Resource[];
    /** What brings an endpoint that moves to machines on which no step waits for the cluster. */
    readonly movingEndpoint?: readonly pulumi.Resource[];
    /** Where kubectl runs, through the load balancer. */
    readonly admin: Machine;
    /** Base URL of the mirror that each machine of this platform has in it, whatever the configuration names. */
    readonly mirror?: string;
    /** Settings that machines of this kind need. */
    readonly kubelet: Readonly<Record<string, unknown>>;
    readonly kubeProxy: Readonly<Record<string, unknown>>;
    /** Flags of kube-apiserver that its load balancer needs; the configuration's own come before them. */
    readonly apiServerExtraArgs: Readonly<Record<string, string>>;
    /** The key that opens all machines, in OpenSSH's format. Secret. */
    readonly loginKey: pulumi.Output<string>;
    /** The key that opens the admin machine, where that is another one. Secret. */
    readonly adminKey?: pulumi.Output<string>;
    /** The host keys of all machines, as lines of a known_hosts file. */
    readonly knownHosts: pulumi.Output<string>;
    /** Flags of every kubelet, without the dashes. */
    readonly kubeletArgs?: Readonly<Record<string, string>>;
    readonly credentialProvider?: CredentialProvider;
    /** Manifests that the cluster needs here, by the name of the addon. */
    readonly addons?: Readonly<Record<string, string>>;
    /** On AWS: the region of a bucket unless another is named, and what lets machines write snapshots to it. */
    readonly s3?: { readonly region: string; readonly grants: readonly pulumi.Resource[] };
    /** Makes machines that join by themselves, when the nodes are members; `userData` is what makes them join. */
    readonly makeSelfJoining?: (
        userData: (pool: SelfJoiningPool) => pulumi.Output<string>,
        members: readonly pulumi.Resource[],
    ) => void;
}
