import { parseAllDocuments } from "yaml";
import { metricsApi } from "../../components/addons/metricsServerManifest";
import type { Located } from "../../components/addons/releases/apiResources";
import { fieldManager } from "../../components/addons/releases/release";
import { ownClaims, type SavedAttempt, type StateCopy } from "../../components/changes/claims";
import { type Pool, poolOfName } from "../../config/pools";
import type { Cluster, ExportedResource } from "./cluster";
import { kubeadmObjects, type Manifest, objectOf, type OwnedObject, stubOf } from "./ownedObjects";

export type NodeSettings = Pick<Pool, "labels" | "taints">;

/** The Kubernetes objects and node settings that pulumi-kubeadm manages, according to the Pulumi state. */
export interface Inventory extends StateCopy {
    readonly objects: readonly OwnedObject[];
    /** Each node's settings, by Node name. */
    readonly nodes: ReadonlyMap<string, NodeSettings>;
    readonly sysctls: Readonly<Record<string, string | number>>;
    /** Looks up the URN of a Command resource by its short name, such as "dns" for the resource "CLUSTER-dns". */
    readonly urnOf: (step: string) => string | undefined;
}

/**
 * Lists the Kubernetes objects and node settings that the cluster should have. Reads resource inputs from the Pulumi
 * state, so that it also works on stacks of older pulumi-kubeadm versions.
 */
export function inventoryOf(cluster: Cluster, resources: readonly ExportedResource[]): Inventory {
    const { prefix, facts, nodes } = cluster;
    const byName = (type: string): Map<string, ExportedResource> =>
        new Map(
            resources
                .filter((each) => each.type.startsWith(type))
                .map((each) => [each.urn.split("::").slice(3).join("::"), each]),
        );
    const [commands, components] = [byName("command:"), byName("kubeadm:index:Node")];
    const urnOf = (step: string): string | undefined =>
        (commands.get(`${prefix}${step}`) ?? commands.get(`${facts.clusterName}-${step}`))?.urn;
    const settingsOf = (name: string): NodeSettings => {
        const component = components.get(`${prefix}${name}`) ?? components.get(`${prefix}${poolOfName(name)}-pool`);
        const shared = (component?.inputs ?? {}) as Partial<
            NodeSettings & { nodes: Record<string, Partial<NodeSettings>> }
        >;
        const own = shared.nodes?.[name] ?? {};
        return {
            labels: { ...shared.labels, ...own.labels },
            taints: [...(shared.taints ?? []), ...(own.taints ?? [])],
        };
    };
    // Read the stack's revision number from the resource that stores it. The copy in the stack outputs is only a
    // fallback, because it can be stale after an update that skipped some resources.
    const [revision, attempt] = ["revision", "claim"].map(
        (name) => byName("pulumi:index:Stash").get(`${facts.clusterName}-state-${name}`)?.inputs?.["input"],
    );
    const hasNodeDns = nodes.length > 1 || (facts.autoscalingPools ?? []).length > 0;
    const firstControlPlane = nodes.find(({ role }) => role === "control-plane")?.name ?? "";
    const objects = [
        ...kubeadmObjects(`${firstControlPlane}-settle`, facts.settings?.kubeProxyMode !== "none"),
        objectOf(stubOf("ConfigMap", "pulumi-kubeadm"), "declare"),
        ...(hasNodeDns ? [objectOf(stubOf("DaemonSet", "node-dns"), "dns")] : []),
        ...[...byName("kubeadm:index:Addon")].flatMap(([name, { inputs }]) => {
            const [addon, install] = [name.slice(prefix.length), commands.get(`${name}-install`)];
            return addon.startsWith("addon-") || install?.type === "command:local:Command"
                ? releaseObjects(`${addon}-install`, install?.outputs, inputs?.["builtIn"] === true)
                : addonObjects(addon, inputs?.["manifest"]);
        }),
    ];
    return {
        objects: objects.filter(({ step }) => urnOf(step) !== undefined),
        nodes: new Map(nodes.map(({ name, nodeName = name }) => [nodeName, settingsOf(name)])),
        sysctls: facts.settings?.sysctls ?? {},
        ...((revision as Omit<StateCopy, "claims"> | undefined) ?? { serial: facts.serial ?? 0, digest: "" }),
        claims: ownClaims(attempt as SavedAttempt | undefined),
        urnOf,
    };
}

/**
 * Parses the Kubernetes objects of a chart or manifest from the stdout of the Pulumi resource that installed it. Jobs
 * and Pods are excluded, since they may finish and be deleted.
 */
function releaseObjects(step: string, outputs: object | undefined, isBuiltIn: boolean): OwnedObject[] {
    const { stdout } = (outputs ?? {}) as { stdout?: unknown };
    const listed = typeof stdout === "string" && stdout.startsWith("[") ? (JSON.parse(stdout) as Located[]) : [];
    return listed
        .filter(({ object }) => !["Job", "Pod"].includes(object.kind))
        .map(({ object, path }) => ({
            ...objectOf(object as Manifest, step),
            path,
            manager: fieldManager,
            // Users may edit the objects of their own charts and manifests. Edits to Secrets and CRDs are always
            // allowed, because MetalLB writes its certificate into such objects at runtime.
            allowsEdits: !isBuiltIn || ["Secret", "CustomResourceDefinition"].includes(object.kind),
        }));
}

function addonObjects(addon: string, manifest: unknown): OwnedObject[] {
    const objectsIn = (text: string, step: string): OwnedObject[] =>
        parseAllDocuments(text).map((document) => objectOf(document.toJS() as Manifest, `${addon}-${step}`));
    if (typeof manifest !== "string" || manifest === "") {
        return [];
    }
    switch (addon) {
        case "cilium":
            return [{ ...objectOf(stubOf("DaemonSet", "cilium"), "cilium-install"), allowsEdits: true }];
        case "metrics-server":
            return [...objectsIn(manifest, "start"), ...objectsIn(metricsApi, "serve")];
        default:
            return objectsIn(manifest, "apply");
    }
}
