import { useBackend } from "../stack/backend";
import { connect } from "../stack/connect";
import { ensureStack, requireStackFile } from "../stack/ensureStack";
import { readSummary, refuseMissingState } from "../stack/missingState";
import type { Stack } from "../stack/stack";
import { chooseSource } from "./source";
import { useToolchain } from "./toolchain";

export interface OpenOptions {
    /** Whether to create the stack if it does not exist in the user's Pulumi backend. */
    readonly creates?: boolean;
    /** The flags of `pulumi stack init`. */
    readonly initFlags?: readonly string[];
    /**
     * Opens the stack even if its Pulumi state is missing while files from an earlier deployment, such as a kubeconfig,
     * remain.
     */
    readonly acceptsLostState?: boolean;
}

/**
 * Prepares the stack so that Pulumi commands can run on it. Installs the Pulumi CLI if it is missing, unless the stack
 * belongs to a user's own Pulumi project.
 */
export async function openStack(stack: Stack, options: OpenOptions = {}): Promise<void> {
    if (!stack.isProgram) {
        connect(stack);
        return;
    }
    requireStackFile(stack);
    if (options.acceptsLostState !== true) {
        refuseMissingState(stack);
    }
    // Pass "" as the Pulumi state, because the real one may be damaged. Pulumi must still get installed, so that the
    // user can run `pulumi stack import`.
    await useToolchain(await chooseSource(readSummary(stack, "")));
    useBackend(stack);
    await ensureStack(stack, options.creates === true ? "create" : "find", options.initFlags);
}
