import { xsalsa20poly1305 } from "@noble/ciphers/salsa.js";
import type { ClusterConfig } from "../../config/clusterConfig";
import type { SnapshotContent } from "../etcd/snapshotContent";
import { publicKeyOf } from "../pki/certificates";
import { allEncryptionKeys } from "../pki/encryptionKeys";
import { fingerprint, givenKeys } from "../pki/fingerprints";
import { defaultSource, finishedVersion, type KeyPlan, neverRotated } from "../pki/versions";
import type { SavedState } from "./savedState";

/** The stack that restores a snapshot. */
export interface Restorer {
    readonly config: ClusterConfig;
    readonly keyPlan: KeyPlan;
    /** Undefined before the stack's first update has completed. */
    readonly state: Pick<SavedState, "stackId" | "keys" | "encryptionSeed"> | undefined;
}

const nonceSize = 24;

/** Reasons not to restore a snapshot into this stack's cluster. */
export function snapshotRules(snapshot: SnapshotContent, restorer: Restorer): string[] {
    const { restoreFrom = "", restoreFromCluster } = restorer.config;
    if (!snapshot.isKubernetes) {
        return [`restoreFrom: ${restoreFrom} holds no data of a Kubernetes cluster; use another snapshot`];
    }
    const { clusterName = "kubernetes" } = snapshot;
    const isRefused = isForeign(snapshot, restorer) && restoreFromCluster !== clusterName;
    const foreign = `is a snapshot of another cluster, named ${clusterName}, with other keys; if you want its data in this cluster, set restoreFromCluster to ${clusterName}`;
    return [...(isRefused ? [foreign] : []), ...encryptionProblems(snapshot, restorer)].map(
        (problem) => `restoreFrom: ${restoreFrom} ${problem}`,
    );
}

function isForeign({ authorities, record = {} }: SnapshotContent, { config, state }: Restorer): boolean {
    // The stack's ID also identifies snapshots from before a rotation of the keys.
    if (state !== undefined && record["stack-id"] === state.stackId) {
        return false;
    }
    const given = Object.values(givenKeys(config.pki ?? {})).flatMap((pem) => pem ?? []);
    const own = [...Object.values(state?.keys ?? {}), ...given.map((pem) => fingerprint(publicKeyOf(pem)))];
    // Clusters may share a company's CA, so compare the service account keys too.
    const signers = Object.entries(record).flatMap(([name, key]) =>
        name.startsWith("service-account-key") ? key : [],
    );
    return [authorities, signers].some((keys) => keys.length > 0 && !keys.some((key) => own.includes(key)));
}

function encryptionProblems({ sealedSecrets }: SnapshotContent, { config, keyPlan, state }: Restorer): string[] {
    const { encryptionKeyVersion = 0, apiServerExtraArgs } = config;
    if (encryptionKeyVersion === 0 && "encryption-provider-config" in apiServerExtraArgs) {
        return [];
    }
    const needed = Math.max(0, ...sealedSecrets.keys());
    const source = keyPlan.sources.get(finishedVersion(keyPlan.record?.to ?? neverRotated)) ?? defaultSource;
    const keys = allEncryptionKeys({ source, record: keyPlan.record }, state?.encryptionSeed ?? "", needed);
    if (![...sealedSecrets].every(([version, sealed]) => opens(keys[version - 1] ?? "", sealed))) {
        return [
            "has Secrets that this stack's keys cannot decrypt; restore it with the state of the stack that it was taken of, or in a new stack with those keys in pki.encryptionKeys",
        ];
    }
    return needed > encryptionKeyVersion
        ? [`has Secrets that are encrypted with key version ${needed}; set encryptionKeyVersion to ${needed}`]
        : [];
}

function opens(key: string, sealed: Buffer): boolean {
    try {
        // Copies, because the library needs aligned memory.
        const [nonce, box] = [
            new Uint8Array(sealed.subarray(0, nonceSize)),
            new Uint8Array(sealed.subarray(nonceSize)),
        ];
        xsalsa20poly1305(new Uint8Array(Buffer.from(key, "base64")), nonce).decrypt(box);
        return true;
    } catch {
        return false;
    }
}
