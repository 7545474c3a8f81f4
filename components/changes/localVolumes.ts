type Labels = Readonly<Record<string, string>>;

interface Requirement {
    readonly key: string;
    readonly operator: string;
    readonly values?: readonly string[];
}

interface SelectorTerm {
    readonly matchExpressions?: readonly Requirement[];
    readonly matchFields?: readonly Requirement[];
}

/** The fields of a bound PersistentVolume's spec that say where its data is. */
export interface VolumeSpec {
    readonly claimRef: { readonly namespace: string; readonly name: string };
    readonly local?: unknown;
    readonly hostPath?: unknown;
    readonly nodeAffinity?: { readonly required?: { readonly nodeSelectorTerms: readonly SelectorTerm[] } };
}

/** The PersistentVolumes of a cluster, with the information needed to find the Node that stores each volume. */
export interface Storage {
    readonly volumes: readonly VolumeSpec[];
    /** Node labels, by Node name. */
    readonly nodes: Readonly<Record<string, Labels>>;
    /** The PersistentVolumeClaims (`namespace/name`) that pods mount, each with the pod's Node. */
    readonly mounts: readonly { readonly node: string; readonly claim: string }[];
}

const hostname = "kubernetes.io/hostname";

/** The PersistentVolumeClaims (`namespace/name`) whose data is on the disks of a Node. */
export function localClaims({ volumes, nodes, mounts }: Storage, node: string): string[] {
    const labels: Labels = { [hostname]: node, ...nodes[node], "metadata.name": node };
    return volumes.flatMap(({ claimRef, local, hostPath, nodeAffinity }) => {
        const claim = `${claimRef.namespace}/${claimRef.name}`;
        const requirements = (nodeAffinity?.required?.nodeSelectorTerms ?? [])
            .flatMap(({ matchExpressions = [], matchFields = [] }) => [...matchExpressions, ...matchFields])
            .filter(({ operator }) => operator === "In");
        // A volume is pinned to this Node if its node affinity names the Node. Compare only the label values, because
        // each node-local CSI driver uses a different label key.
        const isPinned = requirements.some(({ values = [] }) =>
            values.some((value) => value === node || value === labels[hostname]),
        );
        const isSelected =
            requirements.length > 0 && requirements.every(({ key, values = [] }) => values.includes(labels[key] ?? ""));
        const isMounted = mounts.some((mount) => mount.node === node && mount.claim === claim);
        const isOnDisk = local !== undefined || hostPath !== undefined;
        return isPinned || (isOnDisk && (isSelected || isMounted)) ? [claim] : [];
    });
}
