import * as pulumi from "@pulumi/pulumi";
import type { ExtraArgs } from "../../config/values/readers";
import { clusterConfiguration, initConfiguration, joinConfiguration } from "./kubeadmConfig";
import type { JoiningArgs, JoiningContext, NodeArgs } from "./context";
import { type Machine, nodeNameOf } from "../machine/machine";
import { multiDocument } from "../../base/yamlDocument";

/** The folder for kubeadm patches, relative to /etc/kubernetes. */
export const patchesFolder = "pulumi-kubeadm/patches";
/** The folder in which credential-provider.sh installs the kubelet's credential provider. */
const credentialProviders = "/usr/local/lib/pulumi-kubeadm/credential-providers";
/** The absolute path of the folder for kubeadm patches. */
export const patchesDirectory = `/etc/kubernetes/${patchesFolder}`;

/** kubeadm's ClusterConfiguration, as YAML. */
export function clusterDocument(context: JoiningContext): pulumi.Output<string> {
    return pulumi
        .all([context.endpoint, certSANs(context), context.etcdEndpoints])
        .apply(([{ forNodes }, names, etcdEndpoints]) =>
            clusterConfiguration({
                ...context.clusterConfiguration,
                controlPlaneEndpoint: forNodes,
                certSANs: names,
                ...(etcdEndpoints === undefined ? {} : { etcdEndpoints }),
            }),
        );
}

/** The SANs of the API server certificate, including the host name that the user connects to. */
export function certSANs({
    endpoint,
    clusterConfiguration: cluster,
}: Pick<JoiningContext, "endpoint" | "clusterConfiguration">): pulumi.Output<string[]> {
    return endpoint.apply(({ forOperator, certSAN }) => [
        ...new Set([...cluster.certSANs, certSAN ?? forOperator.replace(/:\d+$/, "")]),
    ]);
}

/** kubeadm's JoinConfiguration, safe to display: the `discovery` section with the secret token is left out. */
export function joinDocument(args: JoiningArgs): pulumi.Output<string> {
    return registration(args).apply((node) => joinConfiguration({ ...node, role: args.role }));
}

/** The node settings that InitConfiguration and JoinConfiguration share. */
export function registration({ machine, taints, kubeletExtraArgs = {}, context }: JoiningArgs) {
    return pulumi
        .all([nodeNameOf(machine), machine.address, kubeletArgsOf(machine, context)])
        .apply(([name, address, platformFlags]) => ({
            name,
            address,
            taints,
            patchesDirectory,
            kubeletArgs: mergeFlags(kubeletExtraArgs, platformFlags),
        }));
}

/** Merges the platform's kubelet flags with the user's. If both set `node-labels`, the labels are combined. */
function mergeFlags(user: ExtraArgs, platform: ExtraArgs): ExtraArgs {
    const labels = [user, platform].flatMap((flags) => flags["node-labels"] ?? []).filter((text) => text !== "");
    return { ...user, ...platform, ...(labels.length === 0 ? {} : { "node-labels": labels.join(",") }) };
}

/** Merges the platform's kubelet flags, the image credential provider flags, and flags specific to this machine. */
function kubeletArgsOf(
    machine: Pick<Machine, "address" | "ipv6Address" | "kubeletArgs">,
    { kubeletArgs, credentialProvider }: JoiningContext,
): pulumi.Output<Record<string, string>> {
    const plugin: Readonly<Record<string, string>> =
        credentialProvider === undefined
            ? {}
            : {
                  "image-credential-provider-bin-dir": credentialProviders,
                  "image-credential-provider-config": `${credentialProviders}.yaml`,
              };
    const nodeIp = machine.ipv6Address && pulumi.interpolate`${machine.address},${machine.ipv6Address}`;
    return pulumi.all([machine.kubeletArgs ?? {}, nodeIp]).apply(([own, ip]): Record<string, string> => ({
        ...kubeletArgs,
        ...plugin,
        ...own,
        ...(ip ? { "node-ip": ip } : {}),
    }));
}

/** All configuration documents for `kubeadm init`. */
export function initDocuments(args: NodeArgs): pulumi.Output<string> {
    const { context } = args;
    return pulumi
        .all([registration(args), clusterDocument(context)])
        .apply(([node, cluster]) =>
            multiDocument(initConfiguration(node), cluster, context.kubelet, context.kubeProxy),
        );
}
