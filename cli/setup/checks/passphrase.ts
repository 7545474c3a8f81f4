import { accessSync, constants } from "node:fs";
import { isSelfManaged, userBackend, usesTrialPassphrase } from "../../stack/backend";
import { variable } from "../../stack/files";
import { stackSetting } from "../../stack/settings";
import type { Stack } from "../../stack/stack";

/**
 * Reports a missing or unreadable passphrase for the stack's secrets. A missing passphrase is accepted if the stack
 * exists and the command runs in a terminal, because Pulumi then prompts for it.
 */
export function passphraseProblem(stack: Stack, isTerminal: boolean): string | undefined {
    if ("PULUMI_CONFIG_PASSPHRASE" in process.env) {
        return undefined;
    }
    const file = variable("PULUMI_CONFIG_PASSPHRASE_FILE");
    if (file !== undefined) {
        return isReadable(file) ? undefined : `PULUMI_CONFIG_PASSPHRASE_FILE points to ${file}, which cannot be read`;
    }
    const backend = userBackend(stack);
    const provider = String(stackSetting(stack, "secretsprovider"));
    if (backend === undefined || provider.includes("://") || usesTrialPassphrase(stack)) {
        return undefined;
    }
    const isMissing =
        stackSetting(stack, "encryptionsalt") === undefined
            ? isSelfManaged(backend) || provider === "passphrase"
            : !isTerminal;
    return isMissing
        ? "the stack's secrets require a passphrase; set PULUMI_CONFIG_PASSPHRASE_FILE or PULUMI_CONFIG_PASSPHRASE"
        : undefined;
}

function isReadable(file: string): boolean {
    try {
        accessSync(file, constants.R_OK);
        return true;
    } catch {
        return false;
    }
}
