import type { ClusterFacts } from "./clusterFacts";
import { type Effect, effectOn } from "../../config/effects";

/** The version of the key that encrypts Secrets; 0 if this program does not manage their encryption. */
export function keyVersionOf({ settings }: ClusterFacts): number {
    return settings.encryptionKeyVersion ?? 0;
}

/** Refuses changes after which an API server could not decrypt Secrets. */
export function encryptionRules(before: ClusterFacts, after: ClusterFacts): string[] {
    const [from, to] = [keyVersionOf(before), keyVersionOf(after)];
    const reason = from === to ? undefined : whyUnreadable(before, after);
    return reason === undefined ? [] : [`encryptionKeyVersion: ${from} cannot become ${to}, because ${reason}`];
}

function whyUnreadable(before: ClusterFacts, after: ClusterFacts): string | undefined {
    const from = keyVersionOf(before);
    if (keyVersionOf(after) < from) {
        return `Secrets are encrypted with key version ${from}; set encryptionKeyVersion to ${from} or more (the default is 1 with hardened: true, otherwise 0)`;
    }
    if (from === 0 && "encryption-provider-config" in before.settings.apiServerExtraArgs) {
        return "Secrets are encrypted with the keys of your encryption-provider-config flag; keep the flag in apiServerExtraArgs, or decrypt the Secrets and remove the flag before you change encryptionKeyVersion in a second update";
    }
    const gone = before.controlPlaneNodes.filter((name) => !after.controlPlaneNodes.includes(name));
    return gone.length === 0
        ? undefined
        : `control planes that are being removed (${gone.join(", ")}) would lack the new encryption key and fail to read Secrets; remove them first, and change the key in a second update`;
}

/** Describes to the user what a change of `encryptionKeyVersion` will do. Empty if the version is unchanged. */
export function encryptionEffects(before: ClusterFacts, after: ClusterFacts): Effect[] {
    const [from, to] = [keyVersionOf(before), keyVersionOf(after)];
    return from === to
        ? []
        : effectOn(
              after.controlPlaneNodes,
              { text: "all Secrets are re-encrypted with a new key", irreversible: true },
              `encryptionKeyVersion ${from} to ${to}`,
          );
}
