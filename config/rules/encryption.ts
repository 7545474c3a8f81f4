import type { ClusterConfig } from "../clusterConfig";
import { encryptionFlags } from "../encryption";

/** API servers have the keys of all versions up to the configured one; this is one a week for longer than the CAs last. */
const highest = 1000;

/** A version that counts keys, and no second configuration of encryption beside it. */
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
                `apiServerExtraArgs: ${flag} is set by the program with encryptionKeyVersion ${version}; ` +
                "leave it out, or set encryptionKeyVersion to 0 and bring your own keys",
        );
}
