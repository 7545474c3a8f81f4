import { hkdfSync } from "node:crypto";
import type { ExportedResource } from "../stack/cluster";
import { readResources } from "../stack/findCluster";
import type { Stack } from "../stack/stack";

/** Reads the key for the checksums of a saved review. Every computer that can decrypt the state gets the same one. */
export async function readChecksumKey(stack: Stack): Promise<string> {
    return checksumKeyOf(await readResources(stack));
}

/** Derives the key from the encryption seeds of the stack's clusters. It is empty before the first `up`. */
export function checksumKeyOf(resources: readonly ExportedResource[]): string {
    const seeds = resources
        .filter(({ urn }) => /kubeadm:index:Pki\$random:[^:]+:RandomPassword::.*-encryption-seed/.test(urn))
        .map(({ outputs }) => (outputs as { readonly result?: unknown } | undefined)?.result)
        .filter((seed) => typeof seed === "string")
        .sort();
    return seeds.length === 0 ? "" : Buffer.from(hkdfSync("sha256", seeds.join(), "", "reviews", 32)).toString("hex");
}
