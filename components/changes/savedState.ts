import type { Revision } from "../cluster/stateRecord";
import type { Connection } from "../machine/machine";
import { fingerprint, type Fingerprints, permanentKeys } from "../pki/fingerprints";
import { kubeconfig } from "../pki/kubeconfig";
import type { ClusterFacts } from "./clusterFacts";
import { nameInUrn, type Resources } from "./lastOutputs";

/**
 * Cluster details read from the resources in the Pulumi state. Unlike the stack outputs, they reflect an interrupted
 * `pulumi up` too.
 */
export interface SavedState extends Revision {
    /** A random ID that links this stack to its cluster. Empty for stacks of older releases. */
    readonly stackId: string;
    readonly keys: Fingerprints;
    /** The seed of the encryption keys. This field and the next three are secret. */
    readonly encryptionSeed: string;
    /** The kubeconfig that this program's scripts use. */
    readonly kubeconfig: string;
    readonly admin: readonly Connection[];
    readonly controlPlanes: readonly Connection[];
    /** Whether an unfinished restore has already discarded the old cluster. */
    readonly isRestoring: boolean;
}

/** Reads a cluster's resources from the Pulumi state. `prefix` is the name prefix of its node resources. */
export function savedState(resources: Resources, facts: ClusterFacts, prefix: string): SavedState {
    const { clusterName, controlPlaneEndpoint, controlPlaneNodes, restore } = facts;
    const byName = new Map(
        Object.entries(resources)
            .filter(([urn]) => urn.includes("kubeadm:index:"))
            .map(([urn, { outputs }]) => [nameInUrn(urn), outputs]),
    );
    const output = (name: string, field: string): unknown => byName.get(`${clusterName}-${name}`)?.[field];
    const text = (name: string, field: string): string => {
        const value = output(name, field);
        return typeof value === "string" ? value : "";
    };
    // The casts are safe because these outputs echo inputs that this program set.
    const connectionOf = (name: string): Connection[] =>
        [byName.get(name)?.["connection"] ?? []].flat() as Connection[];
    const revision = output("state-revision", "input") as Revision | undefined;
    const [origin = ""] = (output("init", "triggers") ?? []) as readonly string[];
    const keys = Object.entries(permanentKeys).map(([name, field]) => [name, text(`pki-${name}`, field)] as const);
    return {
        ...(revision ?? { serial: 0, digest: "" }),
        stackId: text("state-id", "hex"),
        keys: Object.fromEntries(keys.filter(([, key]) => key !== "").map(([name, key]) => [name, fingerprint(key)])),
        encryptionSeed: text("pki-encryption-seed", "result"),
        kubeconfig: kubeconfig({
            clusterName,
            server: `https://${controlPlaneEndpoint}`,
            caCertificate: text("pki-kubernetes", "certPem"),
            clientCertificate: text("pki-steps", "certPem"),
            clientKey: text("pki-steps-key", "privateKeyPem"),
        }),
        admin: connectionOf(`${clusterName}-kubectl`),
        controlPlanes: controlPlaneNodes.flatMap((name) => connectionOf(`${prefix}${name}-prepare`)),
        isRestoring: !byName.has(`${clusterName}-init`) || origin !== restore.origin,
    };
}
