import * as pulumi from "@pulumi/pulumi";
import { overrideDownloads, overrideImages } from "../../base/overrides";
import { isDualStack } from "../../base/subnet";
import { clusterAddresses } from "../../config/proxy";
import { endpointParts } from "../../config/rules/addresses";
import { lastValue } from "../../config/kubeletFlags";
import { goBoolean } from "../../config/values/goSyntax";
import { versionsOf } from "../../config/software";
import { hostFolder } from "../../config/staticPodFiles";
import { backupValues, noBackup } from "../etcd/backup";
import { containerdValues, loginSettings, proxyEnvironment } from "./containerd";
import { type Discovery, joinConfiguration, kubeletArgList } from "./kubeadmConfig";
import { type JoiningArgs, type NodeArgs, type NodeContext, resolvConfOf } from "./context";
import { downloadValues } from "../machine/downloads";
import { certSANs, initDocuments, patchesFolder, registration } from "./documents";
import { nodeNameOf } from "../machine/machine";
import { mirrorValues } from "./registryMirrors";
import { servingFiles, servingPatch } from "./serving";
import type { Values } from "../machine/remoteScript";
import { flannelImages, metricsServerImage, networkPoliciesImage, nodeImages } from "../../base/software";

/**
 * The file name of a pool's kubelet patch. kubeadm applies patches in name order, so a user's patch named
 * kubeletconfiguration4.yaml is applied before this one, and kubeletconfiguration6.yaml after it.
 */
const poolPatch = "kubeletconfiguration5pool+merge.json";
/**
 * A marker file that lets updates overwrite a node's kubelet flags, including flags added by hand.
 * The file stays after the user unsets `kubeletExtraArgs`, so that the update can still remove those flags.
 */
const kubeletFlagsMarker = {
    path: "pulumi-kubeadm/manages-kubelet-flags",
    mode: "0600",
    content: "Updates overwrite /var/lib/kubelet/kubeadm-flags.env.",
};
const tokenIdLength = 6;
const tokenMinutes = 60;

/** Whether an etcd member runs on the node. */
export function hasEtcd({ role, context }: JoiningArgs): boolean {
    return role === "control-plane" && context.etcdEndpoints === undefined;
}

/** Variables for prepare.sh. */
export function prepareValues({
    machine,
    role,
    kubelet,
    kubeletExtraArgs,
    containerd,
    context,
    renewal,
}: JoiningArgs & { renewal?: string }): Values {
    const failSwapOn = goBoolean(lastValue(kubeletExtraArgs, "fail-swap-on") ?? "") ?? kubelet["failSwapOn"];
    return {
        NODE: nodeNameOf(machine),
        ROLE: role,
        ADDRESS: machine.address,
        ENDPOINT: context.endpoint.forNodes,
        CA_CERTIFICATE: context.pki.ca("kubernetes").certPem,
        KUBERNETES_VERSION: context.clusterConfiguration.kubernetesVersion,
        ...runtimeValues({ machine, containerd, context }),
        ...(role === "worker"
            ? {}
            : {
                  RENEWAL: renewal ?? "",
                  ETCD_CLIENT_CERTIFICATE: context.pki.etcdClient?.certPem.apply((pem) => pem.trimEnd()) ?? "",
              }),
        ALLOW_CGROUP_V1: context.allowCgroupV1,
        KUBE_PROXY_MODE: context.kubeProxyMode,
        KEEP_SWAP: failSwapOn === undefined ? context.keepSwap : failSwapOn === false,
        ...downloadValues({
            ...context,
            downloads: [
                // Workers do not need the etcd binaries.
                ...context.downloads.filter((line) => role !== "worker" || !line.startsWith("etcd ")),
                ...overrideDownloads(context.credentialProvider?.downloads ?? [], context.software),
            ],
        }),
        IMAGES: imagesOf({ role, context }),
        CREDENTIAL_PROVIDER: context.credentialProvider?.name ?? "",
        CREDENTIAL_PROVIDER_CONFIG: context.credentialProvider?.config.trimEnd() ?? "",
    };
}

/** Variables for containerd.sh and containerd-settings.sh. */
function runtimeValues({
    machine,
    containerd,
    context,
}: Pick<JoiningArgs, "machine" | "containerd" | "context">): Values {
    return {
        PAUSE_IMAGE: context.pauseImage,
        ...containerdValues(context.containerd, containerd, loginSettings(context.registryLogins)),
        CONTAINERD_ENVIRONMENT: pulumi
            .all([context.endpoint.forNodes, machine.address])
            .apply(([endpoint, address]) =>
                proxyEnvironment(context.httpProxy, [endpointParts(endpoint).host, address]),
            ),
        ...mirrorValues(context.registryMirrors, context.registryCas),
    };
}

/** Variables for pod-network.sh and ipv6.sh. */
export function podNetworkValues({
    machine,
    kubelet,
    kubeletExtraArgs,
    context,
}: Pick<JoiningArgs, "machine" | "kubelet" | "kubeletExtraArgs" | "context">): Values {
    return {
        CNI: context.cni,
        RESOLV_CONF: lastValue(kubeletExtraArgs, "resolv-conf") ?? resolvConfOf(kubelet) ?? context.resolvConf,
        ...(isDualStack(context.clusterConfiguration) ? { IPV6_ADDRESS: machine.ipv6Address ?? "" } : {}),
    };
}

/** Variables for init.sh. `snapshotChecksum` is the SHA-256 of the snapshot to restore; empty if there is none. */
export function initValues(args: NodeArgs, snapshotChecksum: string): Values {
    const { machine, context } = args;
    return {
        NODE: nodeNameOf(machine),
        ADDRESS: machine.address,
        HAS_ETCD: hasEtcd(args),
        SNAPSHOT_CHECKSUM: snapshotChecksum,
        IDENTITY: machine.identity,
        ENDPOINT: context.endpoint.forNodes,
        CA_CERTIFICATE: context.pki.ca("kubernetes").certPem,
        KUBERNETES_VERSION: context.clusterConfiguration.kubernetesVersion,
        KUBE_PROXY_MODE: context.kubeProxyMode,
        CONFIG: initDocuments(args),
        DIRECT: noProxyHosts(args),
        ...fileValues(args),
    };
}

export function admitValues(args: NodeArgs, token: pulumi.Output<string>): Values {
    const { machine, context } = args;
    return {
        NODE: nodeNameOf(machine),
        PLACE: args.customName ?? machine.name,
        HAS_ETCD: hasEtcd(args),
        POOL: machine.pool,
        ADDRESS: machine.address,
        IDENTITY: machine.identity,
        KUBECONFIG_TEXT: context.adminKubeconfig,
        TOKEN_ID: token.apply((text) => text.slice(0, tokenIdLength)),
        TOKEN_SECRET: token.apply((text) => text.slice(tokenIdLength)),
        TOKEN_MINUTES: tokenMinutes,
        ADMISSION: args.admission.since,
    };
}

/** The token and the CA hash with which a joining node and the cluster authenticate each other. */
export function discovery(
    { endpoint, pki }: JoiningArgs["context"],
    token: pulumi.Output<string>,
): pulumi.Output<Discovery> {
    return pulumi.all([endpoint, pki.caCertHash, token]).apply(([{ forNodes }, caCertHash, text]) => ({
        token: `${text.slice(0, tokenIdLength)}.${text.slice(tokenIdLength)}`,
        apiServerEndpoint: forNodes,
        caCertHashes: [caCertHash],
    }));
}

export function joinValues(args: JoiningArgs, token: pulumi.Output<string>): Values {
    const { machine, role, context } = args;
    const config = pulumi
        .all([registration(args), discovery(context, token)])
        .apply(([node, bootstrapToken]) => joinConfiguration({ ...node, role }, bootstrapToken));
    return {
        NODE: nodeNameOf(machine),
        ADDRESS: machine.address,
        ENDPOINT: context.endpoint.forNodes,
        HAS_ETCD: hasEtcd(args),
        CONFIG: config,
        ...(args.role === "worker" ? {} : { DIRECT: noProxyHosts(args) }),
        ...fileValues(args),
    };
}

export function drainValues({ machine, context }: NodeArgs): Values {
    const { adminKubeconfig: KUBECONFIG_TEXT } = context;
    return { NODE: nodeNameOf(machine), POOL: machine.pool, KUBECONFIG_TEXT, ...versions(context) };
}

/** The images that a node imports from a `file://` mirror instead of pulling them. Empty without such a mirror. */
function imagesOf({ role, context }: Pick<JoiningArgs, "role" | "context">): string[] {
    if (!context.mirror.startsWith("file://")) {
        return [];
    }
    const { kubernetesVersion, imageRepository } = context.clusterConfiguration;
    const images = imageRepository === undefined ? nodeImages(kubernetesVersion, role) : [];
    const network = context.cni === "flannel" ? [...flannelImages, networkPoliciesImage] : [];
    const own = [...images, ...network, metricsServerImage].map((image) => overrideImages(image, context.software));
    // The mirror of platform `local` is filled by `docker save`, which loses digests. Nodes pull such images.
    return [...own, ...context.addonImages].filter((image) => !(context.mirrorStays && image.includes("@")));
}

function versions({ clusterConfiguration }: NodeContext): Values {
    return {
        KUBERNETES_VERSION: clusterConfiguration.kubernetesVersion,
        CONTAINERD_VERSION: versionsOf(clusterConfiguration).containerd,
    };
}

export function settleValues(args: NodeArgs): Values {
    const { machine, role, containerd, context } = args;
    const common = {
        NODE: nodeNameOf(machine),
        ROLE: role,
        KUBERNETES_VERSION: context.clusterConfiguration.kubernetesVersion,
        ...runtimeValues({ machine, containerd, context }),
        IMAGES: imagesOf(args),
        KUBELET_FLAGS: registration(args).apply((node) =>
            kubeletArgList(node).map(({ name, value }) => `--${name}=${value}`),
        ),
        ...downloadValues(context),
        ...(context.isAdopted === true ? { IS_ADOPTED: true } : {}),
        ...(context.pki.rotation && {
            CA_BUNDLE: context.pki.ca("kubernetes").bundlePem.apply((pem) => pem.trimEnd()),
        }),
        DIRECT: noProxyHosts(args),
        ...fileValues(args),
    };
    // On a worker, settle.sh reads the KubeletConfiguration from the cluster, not from CONFIG. CONFIG is passed only so
    // that Pulumi reruns the script when that configuration changes.
    return role === "worker" ? { ...common, CONFIG: context.kubelet } : { ...common, ...controlPlaneValues(args) };
}

function controlPlaneValues(args: NodeArgs): Values {
    const { machine, renewal, context } = args;
    return {
        ADDRESS: machine.address,
        KUBE_PROXY_MODE: context.kubeProxyMode,
        CERT_SANS: certSANs(context),
        ETCD_CERT_SANS: hasEtcd(args) ? (context.clusterConfiguration.etcdCertSANs ?? []) : [],
        RENEW_BEFORE_DAYS: context.renewCertificatesBefore,
        RENEWAL: renewal,
        ...(hasEtcd(args) ? backupValues(context.etcdSnapshots) : noBackup),
        CONFIG: initDocuments(args),
    };
}

export function membershipValues({ machine, labels, taints, context }: NodeArgs, token: pulumi.Output<string>): Values {
    return {
        NODE: nodeNameOf(machine),
        IDENTITY: machine.identity,
        KUBECONFIG_TEXT: context.adminKubeconfig,
        TOKEN_ID: token.apply((text) => text.slice(0, tokenIdLength)),
        LABELS: Object.entries(labels).map(([key, value]) => `${key}=${value}`),
        TAINTS: taints,
        CNI: context.cni,
        ...versions(context),
    };
}

/**
 * The destinations that bypass the machine's HTTP proxy. On a worker, this is only the API endpoint. A control plane
 * adds the node, pod and Service networks, because its static pods connect to them.
 */
function noProxyHosts({ machine, role, context }: JoiningArgs): pulumi.Output<string[]> {
    return pulumi.all([context.endpoint, machine.address]).apply(([{ forNodes }, address]) => {
        const endpoint = forNodes.replace(/:\d+$/, "");
        return role === "worker"
            ? [endpoint]
            : [endpoint, `network of ${address}`, ...clusterAddresses(context.clusterConfiguration)];
    });
}

/** The kubeadm patches for a node. A worker gets only the kubelet patches. */
export function patchesOf({ role, context }: Pick<JoiningArgs, "role" | "context">): Record<string, string> {
    const all = Object.entries(context.patches);
    return Object.fromEntries(
        role === "worker" ? all.filter(([file]) => file.startsWith("kubeletconfiguration")) : all,
    );
}

/**
 * The files to write under /etc/kubernetes: the kubeadm patches and the kubelet's serving certificate. A control plane
 * also gets its PKI and the files that its components' flags refer to.
 */
function fileValues(args: JoiningArgs): Values {
    const { role, kubelet, serving, context } = args;
    const own = Object.keys(kubelet).length === 0 ? {} : { [poolPatch]: JSON.stringify(kubelet) };
    const patches = Object.entries({
        ...(serving === undefined ? {} : servingPatch),
        ...patchesOf(args),
        ...own,
    }).map(([file, content]) => ({
        path: `${patchesFolder}/${file}`,
        mode: "0600",
        content,
    }));
    const named = role === "worker" ? [] : Object.entries(context.controlPlaneFiles);
    const forFlags = named.map(([file, content]) => ({
        path: `${hostFolder(context.controlPlaneFiles)}/${file}`,
        mode: "0600",
        content,
    }));
    const pki = pulumi.all([role === "worker" ? {} : context.pki.controlPlaneFiles, servingFiles(serving)]);
    const files = pki.apply(([authorities, ofKubelet]) => [
        ...Object.entries({ ...authorities, ...ofKubelet }).map(([path, { mode, content }]) => ({
            path: `pki/${path}`,
            mode,
            content,
        })),
        ...patches,
        ...forFlags,
        // If the Node has a custom name, save it in a file. The scripts in platforms/hosts read it from there.
        ...(args.customName === undefined
            ? []
            : [{ path: "pulumi-kubeadm/node-name", mode: "0600", content: args.customName }]),
        ...(args.kubeletExtraArgs === undefined ? [] : [kubeletFlagsMarker]),
    ]);
    return {
        FILE_PATHS: files.apply((all) => all.map(({ path }) => path)),
        FILE_MODES: files.apply((all) => all.map(({ mode }) => mode)),
        FILE_CONTENTS: files.apply((all) => all.map(({ content }) => content.trimEnd())),
    };
}
