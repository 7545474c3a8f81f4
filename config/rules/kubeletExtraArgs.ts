import type { ClusterConfig } from "../clusterConfig";
import { containerdEndpoints } from "../tables/requiredValues";
import { goBoolean } from "../values/goSyntax";
import type { ExtraArgs } from "../values/readers";
import { flagProblem } from "./flags";

/** A restriction on a kubelet flag. Any value that is not in `accepted` is rejected with the message `reason`. */
type Managed = readonly [reason: string, ...accepted: (string | boolean | undefined)[]];

/** Validates `kubeletExtraArgs` of the cluster, of each pool and of each node. */
export function kubeletExtraArgsRules(config: ClusterConfig): string[] {
    return kubeletFlagRules.flatMap((rule) => rule(config));
}

/** The parts of `kubeletExtraArgsRules`, one for each config key. */
export const kubeletFlagRules: readonly ((config: ClusterConfig) => string[])[] = [
    (config) => problems("", config.kubeletExtraArgs, config),
    (config) =>
        Object.entries(config.workerPools).flatMap(([pool, { kubeletExtraArgs }]) =>
            problems(`workerPools: ${pool}: `, kubeletExtraArgs, config),
        ),
    (config) =>
        Object.entries(config.nodes).flatMap(([node, { kubeletExtraArgs }]) =>
            problems(`nodes: ${node}: `, kubeletExtraArgs, config, node),
        ),
];

function problems(path: string, flags: ExtraArgs | undefined, config: ClusterConfig, node?: string): string[] {
    return Object.entries(flags ?? {}).flatMap(([flag, value]) => {
        const values = [value].flat();
        const managed = machineFlag(flag, config, node) ?? new Map(Object.entries(clusterFlags(config))).get(flag);
        const problem =
            splittingProblem(values) ??
            managedProblem(managed, values) ??
            flagProblem("kubeletExtraArgs", flag, { [flag]: value }, config.kubernetesVersion);
        return problem === undefined ? [] : [`${path}kubeletExtraArgs: ${flag}${problem}`];
    });
}

function splittingProblem(values: readonly string[]): string | undefined {
    // Reject whitespace, quotes, backslashes and control characters. kubeadm joins all flags in one environment
    // variable, which systemd unquotes and splits at whitespace.
    const split = values.find((value) => /[\s"'\\\p{C}]/u.test(value));
    return split === undefined
        ? undefined
        : `: ${JSON.stringify(split)} contains characters that cannot be passed to the kubelet; remove whitespace, quotes and backslashes`;
}

function managedProblem(managed: Managed | undefined, values: readonly string[]): string | undefined {
    if (managed === undefined) {
        return undefined;
    }
    const [reason, ...accepted] = managed;
    const wrong = values.find((value) => !accepted.includes(goBoolean(value) ?? value));
    return wrong === undefined ? undefined : `: ${JSON.stringify(wrong)} ${reason}`;
}

function required(value: string | boolean, ...equivalents: readonly string[]): Managed {
    return [`differs from ${String(value)}, the value the cluster needs; leave the flag out`, value, ...equivalents];
}

function controlledBy(key: string, value?: string | boolean): Managed {
    return [`cannot be set as a flag; use ${key}`, value];
}

function clusterFlags({ dnsDomain, allowCgroupV1 }: ClusterConfig): Record<string, Managed> {
    return {
        address: required("0.0.0.0", "::"),
        "authorization-mode": required("Webhook"),
        "bootstrap-kubeconfig": required("/etc/kubernetes/bootstrap-kubelet.conf"),
        "cert-dir": required("/var/lib/kubelet/pki"),
        "cgroup-driver": required("systemd"),
        "client-ca-file": required("/etc/kubernetes/pki/ca.crt"),
        "cloud-provider": [
            "is not supported, because the kubelet has no in-tree cloud providers; set the flag to external, and install a cloud controller manager",
            "external",
            "",
        ],
        "cluster-domain": controlledBy("the key dnsDomain", dnsDomain),
        config: required("/var/lib/kubelet/config.yaml"),
        "container-runtime-endpoint": required(...containerdEndpoints),
        "enable-server": required(true),
        "fail-cgroupv1": controlledBy("the key allowCgroupV1", !allowCgroupV1),
        "healthz-bind-address": required("127.0.0.1", "0.0.0.0", "::"),
        "healthz-port": required("10248"),
        kubeconfig: required("/etc/kubernetes/kubelet.conf"),
        "pod-manifest-path": required("/etc/kubernetes/manifests"),
        port: required("10250"),
        "register-node": required(true),
        "register-with-taints": controlledBy("controlPlaneTaints, workerTaints, or the taints of a pool or node"),
        "root-dir": required("/var/lib/kubelet"),
        "rotate-certificates": required(true),
        "rotate-server-certificates": required(false),
        runonce: required(false),
        "tls-cert-file": controlledBy("the config key kubelet.tlsCertFile"),
        "tls-private-key-file": controlledBy("the config key kubelet.tlsPrivateKeyFile"),
    };
}

/**
 * The restriction on a machine-specific flag, such as `node-ip`. `node` is undefined when validating the flags of a
 * pool or of the whole cluster.
 */
function machineFlag(flag: string, config: ClusterConfig, node?: string): Managed | undefined {
    const byAws: Managed = ["conflicts with the value that is set automatically on AWS; leave the flag out"];
    const shared: Managed = ["would give several nodes the same provider ID; set it in nodes.NODE.kubeletExtraArgs"];
    switch (flag) {
        case "hostname-override":
            return controlledBy(
                "the config key nodes.NODE.name",
                config.platform === "aws" ? undefined : (config.nodes[node ?? ""]?.name ?? node),
            );
        case "node-ip":
            return [
                "would override the node IP, which is always the machine's address; leave the flag out",
                config.hosts[node ?? ""]?.address,
            ];
        case "provider-id":
            return config.platform === "aws" ? byAws : node === undefined ? shared : undefined;
        case "image-credential-provider-bin-dir":
        case "image-credential-provider-config":
            return config.awsAddons.includes("ecr") ? byAws : undefined;
        default:
            return undefined;
    }
}
