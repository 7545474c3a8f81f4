import type * as pulumi from "@pulumi/pulumi";
import type { ClusterConfig } from "../../config/clusterConfig";
import type { RegistryCas } from "../../config/values/registryCas";
import type { RegistryLogins } from "../../config/values/registryLogins";
import type { RegistryMirrors } from "../../config/values/registryMirrors";
import type { EtcdSnapshots } from "../../config/values/snapshots";
import type { Admission } from "./admission";
import { hasOneNode } from "../../config/pools";
import { proxyOf } from "../../config/proxy";
import { corednsPatch } from "../addons/coredns";
import { kubeProxyPatch } from "../addons/kubeProxy";
import { kubeletConfiguration, kubeProxyConfiguration, mergeSettings, type Settings } from "./componentConfig";
import { clientUrls } from "../etcd/steps";
import type { ClusterConfigurationArgs } from "./kubeadmConfig";
import { bringsCertificate } from "../../config/kubeletCertificates";
import type { Sysctls } from "./sysctls";
import { adminKubeconfig } from "../pki/kubeconfig";
import type { CertificateAndKey, Pki } from "../pki/pki";
import type { CredentialProvider, Endpoint, Platform } from "../platforms/platform";
import type { Machine } from "../machine/machine";
import type { Downloads } from "../machine/downloads";
import { downloadLines, partsOf } from "../../base/software";

/** What all nodes of a cluster have in common. */
export interface NodeContext extends Downloads {
    readonly endpoint: pulumi.Output<Endpoint>;
    readonly clusterConfiguration: Omit<ClusterConfigurationArgs, "controlPlaneEndpoint" | "etcdEndpoints">;
    /** Client URLs of external etcd; none when it runs on the control planes. */
    readonly etcdEndpoints: pulumi.Output<string[]> | undefined;
    /** Whether all kubelets answer with certificates that the user brings. */
    readonly bringsCertificates: boolean;
    /** KubeletConfiguration and KubeProxyConfiguration, as YAML. */
    readonly kubelet: string;
    readonly kubeProxy: string;
    readonly kubeProxyMode: string;
    /** kubeadm's patch files by name. */
    readonly patches: Readonly<Record<string, string>>;
    /** Files for flags of the control plane by name. Secret. */
    readonly controlPlaneFiles: Readonly<Record<string, string>>;
    /** Version of the newest key for Secrets; 0 for none. */
    readonly encryptionKeyVersion: number;
    readonly cni: string;
    readonly allowCgroupV1: boolean;
    /** Kernel parameters by name. */
    readonly sysctls: Sysctls;
    /** TOML; empty for none. */
    readonly containerd: string;
    readonly registryMirrors: RegistryMirrors;
    readonly registryCas: RegistryCas;
    readonly registryLogins: RegistryLogins;
    /** Whether the kubelet tolerates swap, so that it need not be turned off. */
    readonly keepSwap: boolean;
    /** The file from which the kubelet gives pods their resolvers; empty for kubeadm's choice. */
    readonly resolvConf: string;
    readonly pauseImage: string;
    /** Days before their end from which certificates are renewed. */
    readonly renewCertificatesBefore: number;
    readonly etcdSnapshots: EtcdSnapshots;
    /** Flags of every kubelet that its platform asks for. */
    readonly kubeletArgs: Readonly<Record<string, string>>;
    readonly credentialProvider: CredentialProvider | undefined;
    readonly pki: Pki;
    /** The restore that the cluster's data began with; empty for none. */
    readonly origin: string;
    /** Where kubectl runs, and with what. Secret. */
    readonly admin: Machine;
    readonly adminKubeconfig: pulumi.Output<string>;
}

/** What decides about the steps that make a machine a node. */
export interface JoiningArgs {
    readonly machine: Pick<Machine, "name" | "nodeName" | "address" | "kubeletArgs">;
    readonly role: "control-plane" | "worker";
    /** "key=value:Effect" or "key:Effect". */
    readonly taints: readonly string[];
    /** Fields of KubeletConfiguration over those of the cluster. */
    readonly kubelet: Readonly<Record<string, unknown>>;
    /** TOML over that of the cluster; empty for none. */
    readonly containerd: string;
    /** With what its kubelet answers; left out where the kubelet has its own. */
    readonly serving?: CertificateAndKey;
    readonly context: JoiningContext;
}

/** What all nodes have in common that has nothing to do with the admin machine. */
export type JoiningContext = Omit<NodeContext, "admin" | "adminKubeconfig" | "origin" | "pki"> & {
    readonly pki: Pick<Pki, "ca" | "caCertHash" | "controlPlaneFiles" | "etcdClient">;
};

/** What decides about all steps of a node. */
export interface NodeArgs extends JoiningArgs {
    readonly machine: Machine;
    readonly labels: Readonly<Record<string, string>>;
    /** When its certificates were last found to be due, as a date; else empty. */
    readonly renewal: string;
    readonly admission: pulumi.Output<Admission>;
    readonly context: NodeContext;
    /** Steps of the platform that the machine's way to the endpoint needs. */
    readonly dependsOn: readonly pulumi.Resource[];
}

/** What all nodes of a cluster have in common. */
export function nodeContext(
    { config, platform, origin }: Pick<NodeContext, "origin"> & { config: ClusterConfig; platform: Platform },
    pki: Pki,
    etcdMachines: readonly Machine[],
): NodeContext {
    return {
        ...joiningContext(config, platform, pki, etcdMachines),
        pki,
        origin,
        admin: platform.admin,
        adminKubeconfig: adminKubeconfig(config.clusterName, platform.endpoint.forNodes, pki, "steps"),
    };
}

/** What they have in common for the steps that run on them. */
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
        bringsCertificates: bringsCertificate(kubelet, config.patches),
        kubelet: kubeletConfiguration(kubelet),
        keepSwap: kubelet["failSwapOn"] === false,
        resolvConf: resolvConfOf(kubelet) ?? "",
        kubeProxy: kubeProxyConfiguration(
            config.kubeProxyMode === "iptables" ? "iptables" : "nftables",
            mergeSettings(platform.kubeProxy, config.kubeProxy),
        ),
        kubeProxyMode: config.kubeProxyMode,
        patches: { ...corednsPatch(config.patches, hasOneNode(config)), ...kubeProxyPatch(config), ...config.patches },
        controlPlaneFiles: config.controlPlaneFiles,
        encryptionKeyVersion: config.encryptionKeyVersion ?? 0,
        cni: config.cni,
        allowCgroupV1: config.allowCgroupV1,
        sysctls: config.sysctls ?? {},
        containerd: config.containerd,
        registryMirrors: config.registryMirrors,
        registryCas: config.registryCas,
        registryLogins: config.registryLogins,
        renewCertificatesBefore: config.renewCertificatesBefore,
        etcdSnapshots: config.etcdSnapshots,
        pauseImage: `registry.k8s.io/pause:${partsOf(config.kubernetesVersion).pauseImage}`,
        mirror: platform.mirror ?? config.mirror ?? "",
        httpProxy: proxyOf(config),
        mirrorStays: platform.mirror !== undefined,
        downloads: downloadLines(config.kubernetesVersion),
        kubeletArgs: platform.kubeletArgs ?? {},
        credentialProvider: platform.credentialProvider,
        pki,
    };
}

/** The file with resolvers that settings of the kubelet name. */
export function resolvConfOf({ resolvConf }: Settings): string | undefined {
    return typeof resolvConf === "string" ? resolvConf : undefined;
}
