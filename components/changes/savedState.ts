import type { StateVersion } from "../cluster/stateRecord";
import type { Connection } from "../machine/machine";
import { publicKeyOf } from "../pki/certificates";
import { fingerprint, type Fingerprints, givenKeys, permanentKeys } from "../pki/fingerprints";
import { kubeconfig } from "../pki/kubeconfig";
import {
    defaultSource,
    finishedVersion,
    type GenerationSource,
    neverRotated,
    type RotationRecord,
    signingVersion,
    versioned,
} from "../pki/versions";
import type { SavedAttempt } from "./claims";
import type { ClusterFacts } from "./clusterFacts";
import type { SavedKeys } from "./keyPlan";
import { nameInUrn, type Resources } from "./lastOutputs";

/**
 * Information about the cluster, read from its resources in the Pulumi state. Unlike the stack outputs, it includes
 * changes made by an interrupted `pulumi up`.
 */
export interface SavedState extends StateVersion {
    /** A random ID that links this stack to its cluster. Empty if an older pulumi-kubeadm release wrote the state. */
    readonly stackId: string;
    readonly keys: Fingerprints;
    /** The random value from which the Secrets encryption keys are derived. Do not log it. */
    readonly encryptionSeed: string;
    /** The kubeconfig that this program's scripts use. Do not log it. */
    readonly kubeconfig: string;
    /** The SSH connection to the machine that runs kubectl, as a list of zero or one items. Do not log it. */
    readonly admin: readonly Connection[];
    /** The SSH connection to a control plane or etcd member, likewise. */
    readonly loginOf: (name: string) => readonly Connection[];
    /** The identity of the machine that was last admitted under a name. */
    readonly machineOf: (name: string) => string | undefined;
    /** Whether the platform still has a machine of this name. */
    readonly hasMachine: (name: string) => boolean;
    /** The `Restore.origin` with which the cluster was last initialized; undefined while a restore initializes it. */
    readonly origin: string | undefined;
    /** The last attempt to change the cluster; undefined in a state of 0.2.0 or older. */
    readonly attempt: SavedAttempt | undefined;
}

/** Reads a cluster's `SavedState` from the Pulumi state. The names of its node resources start with `prefix`. */
export function savedState(resources: Resources, facts: ClusterFacts, prefix: string): SavedState {
    const { clusterName, controlPlaneEndpoint } = facts;
    const { byName, output, text } = reader(resources, clusterName);
    const { sources, fingerprints, record } = savedKeys(resources, clusterName);
    // A key rotation renames the key and certificate resources. Try the name from the last completed update first,
    // then the name from an interrupted rotation.
    const existing = (name: string, versionOf: typeof signingVersion): string =>
        [facts.rotation, record?.to]
            .map((rotation) => versioned(name, versionOf(rotation ?? neverRotated)))
            .find((each) => byName.has(`${clusterName}-${each}`)) ?? name;
    const steps = existing("pki-steps", signingVersion);
    const cas = [...sources].map(
        ([version, { given }]) => given.ca?.certPem ?? text(versioned("pki-kubernetes", version), "certPem"),
    );
    // The casts below are safe: each output is a copy of a resource input that this program set.
    const connectionOf = (name: string): Connection[] =>
        [byName.get(name)?.["connection"] ?? []].flat() as Connection[];
    const urns = Object.keys(resources).filter((urn) => urn.includes("kubeadm:platforms:"));
    const revision = output("state-revision", "input") as StateVersion | undefined;
    const [origin = ""] = (output("init", "triggers") ?? []) as readonly string[];
    return {
        ...(revision ?? { serial: 0, digest: "" }),
        stackId: text("state-id", "hex"),
        keys: fingerprints,
        encryptionSeed: text(existing("pki-encryption-seed", finishedVersion), "result"),
        kubeconfig: kubeconfig({
            clusterName,
            server: `https://${controlPlaneEndpoint}`,
            caCertificate: cas.join(""),
            clientCertificate: text(steps, "certPem"),
            clientKey: text(`${steps}-key`, "privateKeyPem"),
        }),
        admin: connectionOf(`${clusterName}-kubectl`),
        loginOf: (name) => connectionOf(`${prefix}${name}-prepare`),
        machineOf: (name) => (byName.get(`${prefix}${name}-admit`)?.["triggers"] as string[] | undefined)?.[0],
        hasMachine: (name) => urns.some((urn) => urn.endsWith(`::${prefix}machines-${name}`)),
        origin: byName.has(`${clusterName}-init`) ? origin : undefined,
        attempt: output("state-claim", "input") as SavedAttempt | undefined,
    };
}

/**
 * Reads information about the cluster's PKI keys from the Pulumi state. During a key rotation, the result covers both
 * the old keys and the new keys created so far.
 */
export function savedKeys(resources: Resources, clusterName: string): SavedKeys {
    const { text } = reader(resources, clusterName);
    const stashed = (name: string): unknown =>
        text(name, "input") === "" ? undefined : JSON.parse(text(name, "input"));
    const record = stashed("pki-rotation") as RotationRecord | undefined;
    const latest = (record?.to ?? neverRotated).version;
    const sources = new Map<number, GenerationSource>();
    const fingerprints: Record<string, string> = {};
    for (const version of [latest - 1, latest, latest + 1]) {
        const source = stashed(versioned("pki-source", version)) as GenerationSource | undefined;
        for (const [key, field] of Object.entries(permanentKeys)) {
            const name = versioned(key, version);
            const given = givenKeys(source?.given ?? {})[key];
            const covered = given === undefined ? text(`pki-${name}`, field) : publicKeyOf(given);
            if (covered !== "") {
                fingerprints[name] = fingerprint(covered);
                sources.set(version, source ?? defaultSource);
            }
        }
    }
    return { sources, record, fingerprints };
}

/**
 * Whether this stack has claimed any machine in the config key `hosts`. Claiming a machine writes a file to it that
 * names the cluster as its owner.
 */
export function hasClaims(resources: Resources, prefix: string): boolean {
    return Object.keys(resources).some((urn) =>
        urn.includes(`kubeadm:platforms:HostMachine$command:local:Command::${prefix}machines-`),
    );
}

/** Whether the Pulumi state records that this stack has run `kubeadm init` or adopted an existing cluster. */
export function isInitialized(resources: Resources, clusterName: string): boolean {
    return reader(resources, clusterName).byName.has(`${clusterName}-init`);
}

function reader(resources: Resources, clusterName: string) {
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
    return { byName, output, text };
}
