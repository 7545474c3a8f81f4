import type * as pulumi from "@pulumi/pulumi";
import { overrideDownloads, type Overrides } from "../../base/overrides";
import { addonImages } from "../../config/addons";
import type { ClusterConfig } from "../../config/clusterConfig";
import type { RegistryCas } from "../../config/values/registryCas";
import type { RegistryLogins } from "../../config/values/registryLogins";
import type { RegistryMirrors } from "../../config/values/registryMirrors";
import type { EtcdSnapshots } from "../../config/values/snapshots";
import type { Admission } from "./admission";
import { hasExternalCloudProvider, type KubeletFlags, kubeletFlagsOf } from "../../config/kubeletFlags";
import type { ExtraArgs } from "../../config/values/readers";
import { hasOneNode } from "../../config/pools";
import { proxyOf } from "../../config/proxy";
import { corednsPatch } from "../addons/coredns";
import { corefilePatch } from "../addons/corefile";
import { kubeProxyPatch } from "../addons/kubeProxy";
import { addonTolerations } from "../addons/tolerations";
import { kubeletConfiguration, kubeProxyConfiguration, mergeSettings, type Settings } from "./componentConfig";
import { clientUrls } from "../etcd/steps";
import type { ClusterConfigurationArgs } from "./kubeadmConfig";
import { setsServingCertificate } from "../../config/kubeletCertificates";
import { adminKubeconfig } from "../pki/kubeconfig";
import type { CertificateAndKey, Pki } from "../pki/pki";
import { signerPatch } from "../pki/pkiFiles";
import { adminOf, type CredentialProvider, type Endpoint, type Platform } from "../platforms/platform";
import type { Machine } from "../machine/machine";
import type { Admin } from "../machine/peers";
import type { Downloads } from "../machine/downloads";
import { downloadLines, pauseImageOf } from "../../base/software";

/** The settings shared by all nodes of a cluster. */
export interface NodeContext extends Downloads {
    readonly endpoint: pulumi.Output<Endpoint>;
    readonly clusterConfiguration: Omit<ClusterConfigurationArgs, "controlPlaneEndpoint" | "etcdEndpoints">;
    /** Client URLs of external etcd; undefined with stacked etcd. */
    readonly etcdEndpoints: pulumi.Output<string[]> | undefined;
    /** Whether the user supplies the serving certificates of all kubelets. */
    readonly hasUserServingCertificates: boolean;
    /** KubeletConfiguration and KubeProxyConfiguration, as YAML. */
    readonly kubelet: string;
    readonly kubeProxy: string;
    readonly kubeProxyMode: string;
    /** kubeadm's patch files by name. */
    readonly patches: Readonly<Record<string, string>>;
    /** The files that control plane flags refer to, such as an audit policy, keyed by name. May contain secrets. */
    readonly controlPlaneFiles: Readonly<Record<string, string>>;
    /** Version of the newest encryption key for Secrets; 0 without encryption. */
    readonly encryptionKeyVersion: number;
    readonly cni: string;
    readonly software: Overrides | undefined;
    /** The images of the optional addons. */
    readonly addonImages: readonly string[];
    readonly allowCgroupV1: boolean;
    readonly sysctls: Readonly<Record<string, string>>;
    /** Extra containerd settings as TOML; may be empty. */
    readonly containerd: string;
    readonly registryMirrors: RegistryMirrors;
    readonly registryCas: RegistryCas;
    readonly registryLogins: RegistryLogins;
    /** Whether to leave swap enabled, because the kubelet is configured to tolerate it. */
    readonly keepSwap: boolean;
    /** The resolv.conf file that the kubelet uses for pods; empty to let kubeadm choose. */
    readonly resolvConf: string;
    readonly pauseImage: string;
    /** How many days before expiry certificates are renewed. */
    readonly renewCertificatesBefore: number;
    readonly etcdSnapshots: EtcdSnapshots;
    /** Kubelet flags that the platform requires on every node. */
    readonly kubeletArgs: Readonly<Record<string, string>>;
    /** Kubelet flags from the user's configuration, by machine or autoscaling pool. */
    readonly kubeletFlags: KubeletFlags;
    readonly credentialProvider: CredentialProvider | undefined;
    readonly pki: Pki;
    /** Whether this is an existing cluster that pulumi-kubeadm has taken over. @default false */
    readonly isAdopted?: boolean;
    /** Identifies the snapshot that the cluster was last restored from; empty if it was never restored. */
    readonly origin: string;
    /** Where scripts run kubectl, using the secret `adminKubeconfig`. */
    readonly admin: Admin;
    readonly adminKubeconfig: pulumi.Output<string>;
}

/** The inputs of the scripts that join a machine to the cluster. */
export interface JoiningArgs {
    readonly machine: Pick<Machine, "name" | "nodeName" | "address" | "ipv6Address" | "kubeletArgs">;
    readonly role: "control-plane" | "worker";
    /** Taints as "key=value:Effect" or "key:Effect". */
    readonly taints: readonly string[];
    /** This node's overrides of the cluster-wide KubeletConfiguration. */
    readonly kubelet: Readonly<Record<string, unknown>>;
    /** The node name, if the user chose one. */
    readonly customName?: string | undefined;
    /** The user's kubelet flags for this node; undefined if there are none. */
    readonly kubeletExtraArgs?: ExtraArgs | undefined;
    /** This node's overrides of the cluster-wide containerd settings, as TOML; may be empty. */
    readonly containerd: string;
    /** The kubelet's serving certificate; omitted if this program does not issue it. */
    readonly serving?: CertificateAndKey;
    readonly context: JoiningContext;
}

/** The part of `NodeContext` that is needed to install and join a node. It has no admin kubeconfig. */
export type JoiningContext = Omit<NodeContext, "admin" | "adminKubeconfig" | "origin" | "pki"> & {
    readonly pki: Pick<Pki, "ca" | "caCertHash" | "controlPlaneFiles" | "etcdClient">;
};

/** The inputs of all the scripts that set up, update and remove a node. */
export interface NodeArgs extends JoiningArgs {
    readonly machine: Machine;
    readonly labels: Readonly<Record<string, string>>;
    /** The date on which a certificate renewal was last triggered, or empty. Changing it renews the certificates. */
    readonly renewal: string;
    readonly admission: pulumi.Output<Admission>;
    readonly context: NodeContext;
    /** Infrastructure resources that must exist before the machine can reach the API endpoint. */
    readonly dependsOn: readonly pulumi.Resource[];
}

/** Builds the settings shared by all nodes of a cluster. */
export function nodeContext(
    {
        config,
        platform,
        origin,
        isAdopted = false,
    }: Pick<NodeContext, "origin" | "isAdopted"> & { config: ClusterConfig; platform: Platform },
    pki: Pki,
    etcdMachines: readonly Machine[],
): NodeContext {
    const isRotating = pki.rotation !== undefined && pki.rotation.phase !== "finish";
    const patches = { ...config.patches, ...(isRotating ? signerPatch : {}) };
    return {
        ...joiningContext({ ...config, patches, keyAlgorithm: pki.algorithm }, platform, pki, etcdMachines),
        isAdopted,
        pki,
        origin,
        admin: adminOf(platform),
        adminKubeconfig: adminKubeconfig(config.clusterName, platform.endpoint.forNodes, pki, "steps"),
    };
}

/** Builds the cluster-wide settings for the scripts that install and join a node. */
export function joiningContext(
    config: ClusterConfig,
    platform: Pick<
        Platform,
        "endpoint" | "kubelet" | "kubeProxy" | "mirror" | "apiServerExtraArgs" | "kubeletArgs" | "credentialProvider"
    >,
    pki: JoiningContext["pki"],
    etcdMachines: readonly Machine[] = [],
): JoiningContext {
    const kubelet = mergeSettings(platform.kubelet, config.kubelet);
    return {
        endpoint: platform.endpoint,
        clusterConfiguration: {
            ...config,
            certSANs: ["127.0.0.1", ...config.certSANs],
            apiServerExtraArgs: { ...platform.apiServerExtraArgs, ...config.apiServerExtraArgs },
        },
        etcdEndpoints: config.etcd === "stacked" ? undefined : clientUrls(etcdMachines),
        hasUserServingCertificates: setsServingCertificate(kubelet, config.patches),
        kubelet: kubeletConfiguration(kubelet),
        keepSwap: kubelet["failSwapOn"] === false,
        resolvConf: resolvConfOf(kubelet) ?? "",
        kubeProxy: kubeProxyConfiguration(
            config.kubeProxyMode === "iptables" ? "iptables" : "nftables",
            mergeSettings(platform.kubeProxy, config.kubeProxy),
        ),
        kubeProxyMode: config.kubeProxyMode,
        patches: {
            ...corednsPatch(config.patches, hasOneNode(config), addonTolerations(hasExternalCloudProvider(config))),
            ...corefilePatch(config),
            ...kubeProxyPatch(config),
            ...config.patches,
        },
        controlPlaneFiles: config.controlPlaneFiles,
        encryptionKeyVersion: config.encryptionKeyVersion ?? 0,
        cni: config.cni,
        software: config.software,
        addonImages: addonImages(config),
        allowCgroupV1: config.allowCgroupV1,
        sysctls: config.sysctls ?? {},
        containerd: config.containerd,
        registryMirrors: config.registryMirrors,
        registryCas: config.registryCas,
        registryLogins: config.registryLogins,
        renewCertificatesBefore: config.renewCertificatesBefore,
        etcdSnapshots: config.etcdSnapshots,
        pauseImage: pauseImageOf(config.kubernetesVersion, config.imageRepository),
        mirror: platform.mirror ?? config.mirror ?? "",
        httpProxy: proxyOf(config),
        mirrorStays: platform.mirror !== undefined,
        downloads: overrideDownloads(downloadLines(config.kubernetesVersion), config.software),
        kubeletArgs: platform.kubeletArgs ?? {},
        kubeletFlags: kubeletFlagsOf(config),
        credentialProvider: platform.credentialProvider,
        pki,
    };
}

/** The `resolvConf` path in these kubelet settings, if any. */
export function resolvConfOf({ resolvConf }: Settings): string | undefined {
    return typeof resolvConf === "string" ? resolvConf : undefined;
}
