import type { ClusterConfig } from "../clusterConfig";
import { encryptionFlags } from "../encryption";

/**
 * The highest allowed `encryptionKeyVersion`. There is a limit because API servers must also load every earlier key.
 * 1000 is enough for 19 years of weekly rotation.
 */
const highest = 1000;

/** Checks the range of `encryptionKeyVersion`, and that the user's flags do not configure encryption as well. */
export function encryptionRules({ encryptionKeyVersion: version = 0, apiServerExtraArgs }: ClusterConfig): string[] {
    if (version > highest) {
        return [
            `encryptionKeyVersion: ${version} is not between 0 and ${highest}; begin with 1, and add 1 for each new key`,
        ];
    }
    return Object.entries(encryptionFlags)
        .filter(([flag, value]) => version > 0 && apiServerExtraArgs[flag] !== value)
        .map(
            ([flag]) =>
                `apiServerExtraArgs: ${flag} is set automatically when encryptionKeyVersion is ${version}; ` +
                "leave it out, or set encryptionKeyVersion to 0 to configure encryption yourself",
        );
}
