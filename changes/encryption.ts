import type { ClusterFacts } from "./clusterFacts";
import { lines } from "./replacementEffects";

/** The version of the key with which Secrets are written; 0 for none of the program's. */
export function keyVersionOf({ settings }: ClusterFacts): number {
    return settings.encryptionKeyVersion ?? 0;
}

/** Changes after which an API server could not read Secrets. */
export function secretsStayReadable(before: ClusterFacts, after: ClusterFacts): string[] {
    const [from, to] = [keyVersionOf(before), keyVersionOf(after)];
    const reason = from === to ? undefined : whyUnreadable(before, after);
    return reason === undefined ? [] : [`encryptionKeyVersion: ${from} cannot become ${to}, ${reason}`];
}

function whyUnreadable(before: ClusterFacts, after: ClusterFacts): string | undefined {
    const from = keyVersionOf(before);
    if (keyVersionOf(after) < from) {
        return `Secrets are encrypted with that key; set encryptionKeyVersion to ${from} or more, also without hardened`;
    }
    if (from === 0 && "encryption-provider-config" in before.settings.apiServerExtraArgs) {
        return "Secrets are encrypted with the keys of your encryption-provider-config; keep that flag, or decrypt them and take it out in an update before";
    }
    const gone = before.controlPlaneNodes.filter((name) => !after.controlPlaneNodes.includes(name));
    return gone.length === 0
        ? undefined
        : `control planes that leave (${gone.join(", ")}) would serve without the key until then; make it two updates`;
}

/** What another key means. */
export function encryptionEffects(before: ClusterFacts, after: ClusterFacts): string[] {
    const [from, to] = [keyVersionOf(before), keyVersionOf(after)];
    return from === to
        ? []
        : lines(
              after.controlPlaneNodes,
              "all Secrets are written again with a new key",
              `encryptionKeyVersion ${from} to ${to}`,
          );
}
