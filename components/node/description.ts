/*
 * Copies node settings into the inputs of Pulumi components, so that previews, reviewers and policies can read them.
 * The Command resources hold the same settings, but only as secret inputs.
 *
 * Each long YAML document, such as the ClusterConfiguration, gets its own component. That keeps previews short, because
 * Pulumi prints all inputs of a component when one of them changes.
 */
import * as pulumi from "@pulumi/pulumi";
import { stringify } from "yaml";
import { asLines, documentType, type SharedDocument, sharedDocuments } from "../../base/sharedDocuments";
import type { ClusterConfig } from "../../config/clusterConfig";
import { poolKubeletFlags } from "../../config/kubeletFlags";
import type { Pool } from "../../config/pools";
import { describeProxy } from "../machine/httpProxy";
import type { JoiningArgs, NodeArgs, NodeContext } from "./context";
import { clusterDocument, joinDocument } from "./documents";
import { needsServingCertificate, servingPatch } from "./serving";
import { patchesOf } from "./steps";

/**
 * Registers each shared YAML document, such as the KubeletConfiguration, as the input of a Pulumi component resource.
 * Pulumi policies can then check the YAML.
 *
 * Pass the result as the nodes' `dependsOn`, so that a policy violation stops the update before any node changes.
 */
export function declareDocuments(
    prefix: string,
    context: NodeContext,
    parent: pulumi.Resource,
): pulumi.Output<pulumi.Resource[]> {
    const texts: Record<SharedDocument, pulumi.Input<string>> = {
        patches: stringify(allPatches({ role: "control-plane", kubelet: {}, context })),
        clusterConfiguration: clusterDocument(context),
        kubeletConfiguration: context.kubelet,
        kubeProxyConfiguration: context.kubeProxy,
    };
    const documents = sharedDocuments.map(({ key, name }) => new Document(prefix + name, key, texts[key], { parent }));
    return pulumi.all(documents.map(({ urn }) => urn)).apply((): pulumi.Resource[] => []);
}

class Document extends pulumi.ComponentResource {
    constructor(name: string, key: SharedDocument, text: pulumi.Input<string>, opts: pulumi.ComponentResourceOptions) {
        super(documentType, name, { [key]: pulumi.output(text).apply(asLines) }, opts);
        this.registerOutputs();
    }
}

/** The settings of a control plane node, as inputs for its Pulumi component. */
export function describeControlPlane(args: NodeArgs): pulumi.Inputs {
    const { machine, role, labels, taints } = args;
    const nodeConfiguration = joinDocument(args).apply(asLines);
    return { role, address: machine.address, labels, taints, ...machineSettings(args), nodeConfiguration };
}

/**
 * The settings of a worker pool, as inputs for its Pulumi component. The result's `nodes` field lists only workers that
 * have their own labels, taints or kubelet flags.
 */
export function describePool(pool: Pool, config: ClusterConfig, context: NodeContext): pulumi.Inputs {
    const { role, labels, taints, kubelet, containerd, maxUnavailable } = pool;
    const nodes = pool.nodes.map((name) => {
        const own = config.nodes[name] ?? {};
        const settings = { labels: own.labels, taints: own.taints, kubeletExtraArgs: own.kubeletExtraArgs };
        return [name, withoutEmpty(settings)] as const;
    });
    return {
        role,
        kubernetesVersion: config.kubernetesVersion,
        maxUnavailable,
        ...machineSettings({ containerd, context }),
        ...withoutEmpty({
            labels,
            taints,
            kubelet,
            kubeletExtraArgs: poolKubeletFlags(config, pool.name),
            patches: allPatches({ role, kubelet, context }),
            nodes: withoutEmpty(Object.fromEntries(nodes)),
        }),
    };
}

function machineSettings({ containerd, context }: Pick<JoiningArgs, "containerd" | "context">): pulumi.Inputs {
    return withoutEmpty({
        containerd: [context.containerd, containerd].filter((text) => text !== ""),
        registryMirrors: context.registryMirrors,
        registryCas: Object.keys(context.registryCas),
        registryLogins: Object.keys(context.registryLogins),
        ...describeProxy(context.httpProxy),
        sysctls: context.sysctls,
    });
}

function allPatches(args: Pick<JoiningArgs, "role" | "kubelet" | "context">): Record<string, string> {
    const patches = { ...(needsServingCertificate(args) ? servingPatch : {}), ...patchesOf(args) };
    return Object.fromEntries(Object.entries(patches).sort(([one], [other]) => (one < other ? -1 : 1)));
}

function withoutEmpty(settings: Readonly<Record<string, object | undefined>>): pulumi.Inputs {
    return Object.fromEntries(Object.entries(settings).filter(([, value = {}]) => Object.keys(value).length > 0));
}
