import { etcdTagIn } from "../../base/overrides";
import type { ClusterConfig } from "../../config/clusterConfig";
import type { ExtraArgs } from "../../config/values/readers";
import type { StaticPod } from "../../config/values/staticPods";
import { apiServerPort } from "../../base/ports";
import { partsOf } from "../../base/software";
import { parseTaint } from "../../base/taint";
import { yamlDocument } from "../../base/yamlDocument";

/** The cluster-wide settings in kubeadm's ClusterConfiguration. */
export interface ClusterConfigurationArgs extends Pick<
    ClusterConfig,
    | "kubernetesVersion"
    | "clusterName"
    | "imageRepository"
    | "podSubnet"
    | "serviceSubnet"
    | "dnsDomain"
    | "certSANs"
    | "apiServerExtraArgs"
    | "controllerManagerExtraArgs"
    | "schedulerExtraArgs"
    | "etcdExtraArgs"
    | "etcdCertSANs"
    | "extraVolumes"
    | "extraEnvs"
    | "kubeProxyMode"
    | "keyAlgorithm"
    | "software"
> {
    /** `host:port` of the load balancer. */
    readonly controlPlaneEndpoint: string;
    /** Client URLs of external etcd; omitted with stacked etcd. */
    readonly etcdEndpoints?: readonly string[];
}

/** The settings with which kubeadm registers a node. */
export interface NodeArgs {
    readonly name: string;
    /** The node's IP address on the cluster's network. */
    readonly address: string;
    /** Taints as "key=value:Effect" or "key:Effect", set when the node registers. */
    readonly taints: readonly string[];
    /** Folder on the node with patches for the static pods and the kubelet's configuration. */
    readonly patchesDirectory: string;
    /** Extra kubelet flags: those that the platform (such as AWS) requires, and those that the user configured. */
    readonly kubeletArgs?: ExtraArgs;
}

/** The settings for `kubeadm join`. */
export interface JoinConfigurationArgs extends NodeArgs {
    readonly role: "control-plane" | "worker";
}

/** How a joining node finds and verifies the cluster. Contains the secret bootstrap token. */
export interface Discovery {
    readonly token: string;
    /** `host:port` of the load balancer. */
    readonly apiServerEndpoint: string;
    /** The hashes of the trusted CA public keys, each in the form `sha256:<hex>`. */
    readonly caCertHashes: readonly string[];
}

const apiVersion = "kubeadm.k8s.io/v1beta4";

// kubeadm normally needs only seconds. These timeouts are generous to allow for slow disks.
const timeouts = {
    controlPlaneComponentHealthCheck: "6m0s",
    discovery: "5m0s",
    etcdAPICall: "5m0s",
    kubeletHealthCheck: "4m0s",
    kubernetesAPICall: "5m0s",
    tlsBootstrap: "5m0s",
};

// By default, `kubeadm init` creates a bootstrap token that lets nodes join for a day.
// To prevent that, give kubeadm this dummy token, which has no permissions.
const unusedToken = {
    description: "Made by kubeadm init and not used.",
    ttl: "1m0s",
    usages: ["authentication"],
    groups: ["system:bootstrappers:kubeadm:unused"],
};

// Flags for a graceful API server shutdown. The delay gives the load balancer time to stop sending traffic. With
// shutdown-send-retry-after, the API server closes open watches once its other requests have finished. Otherwise it
// would wait for the watches until it is killed after 30 s.
const gracefulShutdownFlags = { "shutdown-delay-duration": "4s", "shutdown-send-retry-after": "true" };

/** kubeadm's ClusterConfiguration, as YAML. */
export function clusterConfiguration(args: ClusterConfigurationArgs): string {
    return yamlDocument({
        apiVersion,
        kind: "ClusterConfiguration",
        kubernetesVersion: `v${args.kubernetesVersion}`,
        clusterName: args.clusterName,
        controlPlaneEndpoint: args.controlPlaneEndpoint,
        ...(args.imageRepository === undefined ? {} : { imageRepository: args.imageRepository }),
        networking: { podSubnet: args.podSubnet, serviceSubnet: args.serviceSubnet, dnsDomain: args.dnsDomain },
        encryptionAlgorithm: args.keyAlgorithm ?? "ECDSA-P256",
        apiServer: {
            certSANs: args.certSANs,
            extraArgs: apiServerArgs(args.apiServerExtraArgs),
            ...extraVolumesAndEnvs(args, "apiServer"),
        },
        controllerManager: {
            extraArgs: argList(args.controllerManagerExtraArgs),
            ...extraVolumesAndEnvs(args, "controllerManager"),
        },
        ...(args.kubeProxyMode === "none" ? { proxy: { disabled: true } } : {}),
        scheduler: { extraArgs: argList(args.schedulerExtraArgs), ...extraVolumesAndEnvs(args, "scheduler") },
        etcd: etcd(args),
    });
}

function extraVolumesAndEnvs(
    { extraVolumes, extraEnvs }: Pick<ClusterConfigurationArgs, "extraVolumes" | "extraEnvs">,
    pod: StaticPod,
): Record<string, unknown> {
    const [volumes = [], envs] = [extraVolumes[pod], argList(extraEnvs[pod] ?? {})];
    return {
        ...(volumes.length === 0 ? {} : { extraVolumes: volumes }),
        ...(envs.length === 0 ? {} : { extraEnvs: envs }),
    };
}

function etcd(args: ClusterConfigurationArgs): Record<string, unknown> {
    const { kubernetesVersion, etcdEndpoints, etcdExtraArgs, etcdCertSANs: names = [] } = args;
    const sans = names.length === 0 ? {} : { serverCertSANs: [...names], peerCertSANs: [...names] };
    const imageTag = etcdTagIn(args.software) ?? partsOf(kubernetesVersion).etcdImage;
    return etcdEndpoints === undefined
        ? { local: { dataDir: "/var/lib/etcd", imageTag, extraArgs: argList(etcdExtraArgs), ...sans } }
        : {
              external: {
                  endpoints: etcdEndpoints,
                  caFile: "/etc/kubernetes/pki/etcd/ca.crt",
                  certFile: "/etc/kubernetes/pki/apiserver-etcd-client.crt",
                  keyFile: "/etc/kubernetes/pki/apiserver-etcd-client.key",
              },
          };
}

/** The InitConfiguration of the first control plane. Holds no secret. */
export function initConfiguration(args: NodeArgs): string {
    return yamlDocument({
        apiVersion,
        kind: "InitConfiguration",
        bootstrapTokens: [unusedToken],
        localAPIEndpoint: { advertiseAddress: args.address, bindPort: apiServerPort },
        nodeRegistration: nodeRegistration(args),
        patches: { directory: args.patchesDirectory },
        timeouts,
    });
}

/**
 * kubeadm's JoinConfiguration for a node. Omit `discovery`, which holds the bootstrap token, to get a version that is
 * safe to display.
 */
export function joinConfiguration(args: JoinConfigurationArgs, discovery?: Discovery): string {
    return yamlDocument({
        apiVersion,
        kind: "JoinConfiguration",
        ...(discovery === undefined ? {} : { discovery: { bootstrapToken: discovery } }),
        ...(args.role === "control-plane"
            ? { controlPlane: { localAPIEndpoint: { advertiseAddress: args.address, bindPort: apiServerPort } } }
            : {}),
        nodeRegistration: nodeRegistration(args),
        patches: { directory: args.patchesDirectory },
        timeouts,
    });
}

function nodeRegistration(args: NodeArgs): Record<string, unknown> {
    return {
        name: args.name,
        criSocket: "unix:///run/containerd/containerd.sock",
        taints: args.taints.map(parseTaint),
        imagePullPolicy: "IfNotPresent",
        imagePullSerial: false,
        kubeletExtraArgs: kubeletArgList(args),
    };
}

/** The kubelet flags of a node, except those that kubeadm derives from the node's name and taints. */
export function kubeletArgList({ address, kubeletArgs }: NodeArgs): { name: string; value: string }[] {
    return argList({ "node-ip": address, ...kubeletArgs });
}

/**
 * The API server flags: built-in ones first, then the user's. This order keeps Pulumi's diff small when the user adds a
 * flag.
 */
function apiServerArgs(given: ExtraArgs): { name: string; value: string }[] {
    const own = Object.entries(gracefulShutdownFlags).filter(([name]) => given[name] === undefined);
    return [...argList(Object.fromEntries(own)), ...argList(given)];
}

function argList(args: ExtraArgs): { name: string; value: string }[] {
    return Object.entries(args)
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .flatMap(([name, values]) => [values].flat().map((value) => ({ name, value })));
}
