import { apiServerPort } from "../../../base/ports";
import { containerdEndpoints } from "../../../config/tables/requiredValues";
import { extraArgs, type Json, taintList, text, trueOrFalse } from "../../../config/values/readers";
import { extraEnvs, staticPods } from "../../../config/values/staticPods";
import type { SourceDocument } from "./documents";

/** The result of converting one kubeadm field: a stack key with its value, or the reason to leave the field out. */
export type Outcome =
    | { readonly to: readonly string[]; readonly value: Json; readonly note?: string }
    | { readonly unneeded: string }
    | { readonly skipped: string }
    /** A nested map, whose entries are converted one by one. */
    | { readonly fields: Readonly<Record<string, Json>> };

/** Converts one kubeadm field. Throws if its value has the wrong form. */
type Mapping = (value: Json, name: string) => Outcome;

/**
 * How to convert each kubeadm field, by its dotted path. A path such as `featureGates.*` covers all subfields that have
 * no entry of their own.
 */
export type Mappings = Readonly<Record<string, Mapping>>;

/** Maps a kubeadm field to the stack config key `path`. A `*` in `path` stands for the kubeadm field's name. */
function to(path: string, read: (value: Json) => Json = (value) => value, note?: string): Mapping {
    return (value, name) => ({
        to: path.split(".").map((segment) => (segment === "*" ? name : segment)),
        value: read(value),
        ...(note === undefined ? {} : { note }),
    });
}

/**
 * Handles a kubeadm field for which pulumi-kubeadm supports only one value. Any other value is reported as not
 * converted. `spellings` lists other ways to write the supported value.
 */
function always(fixed: string | number | boolean, ...spellings: readonly string[]): Mapping {
    return (value) =>
        [String(fixed), ...spellings].includes(text(value).replace(/\/$/, ""))
            ? { unneeded: "pulumi-kubeadm already uses this value" }
            : { skipped: `is always ${fixed}` };
}

function unneeded(reason: string): Mapping {
    return () => ({ unneeded: reason });
}

function skipped(reason: string): Mapping {
    return () => ({ skipped: reason });
}

const ownTokens = unneeded("each node gets its own short-lived bootstrap token");
const ownKeys = unneeded("pulumi-kubeadm creates and distributes the CAs itself, so this field is not needed");
const ownTimeouts = unneeded("pulumi-kubeadm sets its own timeouts");
const nodeAddress = skipped(
    'cannot be set, because each node uses its machine\'s address. For existing machines, see the config key "hosts"',
);
const imageTag = skipped("is determined by kubernetesVersion");
const imageRepository = skipped("cannot be set per image; use the stack-wide key imageRepository or registryMirrors");
const containerdSocket = always(...containerdEndpoints);
const withoutKubeProxy: Outcome = {
    to: ["kubeProxyMode"],
    value: "none",
    note: "the import also sets `cni: none`; install a pod network that replaces kube-proxy, or set `cni: cilium`",
};

const cluster: Mappings = {
    kubernetesVersion: (value) =>
        /^(stable|latest)/.test(text(value))
            ? { skipped: "is a release channel; set a full version, or omit kubernetesVersion to use the default" }
            : { to: ["kubernetesVersion"], value: text(value).replace(/^v/, "") },
    clusterName: to("*"),
    controlPlaneEndpoint: to("*"),
    imageRepository: to("*"),
    "networking.podSubnet": to("*"),
    "networking.serviceSubnet": to("*"),
    "networking.dnsDomain": to("*"),
    "apiServer.certSANs": to("*"),
    "apiServer.timeoutForControlPlane": ownTimeouts,
    ...Object.fromEntries(
        staticPods.flatMap((pod) => [
            [`${pod}.extraArgs`, to(`${pod}ExtraArgs`, extraArgs)],
            [`${pod}.extraEnvs`, to(`extraEnvs.${pod}`, (value) => extraEnvs({ [pod]: value })[pod] ?? {})],
            [
                `${pod}.extraVolumes`,
                to(
                    `extraVolumes.${pod}`,
                    undefined,
                    "the mounted files are not imported; copy them to each control plane, or add them to controlPlaneFiles",
                ),
            ],
        ]),
    ),
    "etcd.local.extraArgs": to("etcdExtraArgs", extraArgs),
    "etcd.local.extraEnvs": skipped('has no equivalent config key; add an etcd patch to the "patches" key'),
    "etcd.local.serverCertSANs": to("etcdCertSANs"),
    "etcd.local.peerCertSANs": to("etcdCertSANs"),
    "etcd.local.dataDir": always("/var/lib/etcd"),
    "etcd.local.imageRepository": imageRepository,
    "etcd.local.imageTag": imageTag,
    "etcd.external": skipped(
        'an existing etcd cannot be used; set "etcd: external" to create a new one on dedicated machines',
    ),
    "dns.imageRepository": imageRepository,
    "dns.imageTag": imageTag,
    "dns.disabled": always(false),
    "proxy.disabled": (value) => (trueOrFalse(value) ? withoutKubeProxy : { unneeded: "is the default" }),
    certificatesDir: always("/etc/kubernetes/pki"),
    encryptionAlgorithm: to("keyAlgorithm"),
    certificateValidityPeriod: always("8760h", "8760h0m0s"),
    caCertificateValidityPeriod: always("87600h", "87600h0m0s"),
    "featureGates.*": skipped("kubeadm's own feature gates cannot be set"),
};

/**
 * How to convert the fields of an InitConfiguration or JoinConfiguration. Node-specific settings go under the stack
 * config key `nodes.<node>`.
 */
function registration(role: "controlPlane" | "worker", node: string): Mappings {
    const forRole = `will apply to all ${role === "worker" ? "nodes of the default worker pool" : "control planes"}`;
    return {
        bootstrapTokens: ownTokens,
        discovery: ownTokens,
        certificateKey: ownKeys,
        "controlPlane.certificateKey": ownKeys,
        caCertPath: ownKeys,
        timeouts: ownTimeouts,
        dryRun: always(false),
        "localAPIEndpoint.advertiseAddress": nodeAddress,
        "localAPIEndpoint.bindPort": always(apiServerPort),
        "controlPlane.localAPIEndpoint.advertiseAddress": nodeAddress,
        "controlPlane.localAPIEndpoint.bindPort": always(apiServerPort),
        "nodeRegistration.name": to(`nodes.${node}.name`),
        "nodeRegistration.taints": to(`${role}Taints`, taintList, forRole),
        "nodeRegistration.criSocket": containerdSocket,
        "nodeRegistration.imagePullPolicy": always("IfNotPresent"),
        "nodeRegistration.imagePullSerial": unneeded("pulumi-kubeadm always pulls images in parallel"),
        "nodeRegistration.ignorePreflightErrors": skipped("preflight checks cannot be turned off"),
        "nodeRegistration.kubeletExtraArgs": (value) => ({ fields: extraArgs(value) }),
        "nodeRegistration.kubeletExtraArgs.container-runtime-endpoint": containerdSocket,
        "nodeRegistration.kubeletExtraArgs.hostname-override": to(`nodes.${node}.name`),
        "nodeRegistration.kubeletExtraArgs.node-ip": nodeAddress,
        "nodeRegistration.kubeletExtraArgs.node-labels": to(`${role}Labels`, labelsOfFlag, forRole),
        "nodeRegistration.kubeletExtraArgs.provider-id": to(`nodes.${node}.kubeletExtraArgs.*`),
        "nodeRegistration.kubeletExtraArgs.register-with-taints": to(`${role}Taints`, taintList, forRole),
        "nodeRegistration.kubeletExtraArgs.*": to("kubeletExtraArgs.*", undefined, "will apply to all nodes"),
        "patches.directory": skipped('patch files are not imported; put their contents into the "patches" key'),
        skipPhases: (value) => ({ fields: Object.fromEntries([value].flat().map((phase) => [text(phase), true])) }),
        "skipPhases.addon/kube-proxy": () => withoutKubeProxy,
        "skipPhases.*": skipped("this phase cannot be skipped"),
    };
}

/** Parses the kubelet flag `node-labels`, as in "a=1,b=2". */
function labelsOfFlag(value: Json): Json {
    const pairs = [value].flat().flatMap((each) => text(each).split(","));
    return Object.fromEntries(
        pairs.filter(Boolean).map((pair) => {
            const [key = "", ...rest] = pair.split("=");
            return [key.trim(), rest.join("=").trim()];
        }),
    );
}

const kubelet: Mappings = {
    clusterDomain: to("dnsDomain"),
    containerRuntimeEndpoint: containerdSocket,
    failCgroupV1: to("allowCgroupV1", (value) => !trueOrFalse(value)),
    "*": to("kubelet.*"),
};

const kubeProxy: Mappings = {
    clusterCIDR: to("podSubnet"),
    mode: to("kubeProxyMode"),
    "*": to("kubeProxy.*"),
};

/** How to convert the fields of a kubeadm document; undefined if its kind cannot be imported. */
export function mappingsOf({ kind, fields }: SourceDocument): Mappings | undefined {
    switch (kind) {
        case "ClusterConfiguration":
            return cluster;
        case "InitConfiguration":
            return registration("controlPlane", "control-plane-1");
        case "JoinConfiguration":
            return fields["controlPlane"]
                ? registration("controlPlane", "control-plane-2")
                : registration("worker", "worker-1");
        case "KubeletConfiguration":
            return kubelet;
        case "KubeProxyConfiguration":
            return kubeProxy;
        default:
            return undefined;
    }
}
