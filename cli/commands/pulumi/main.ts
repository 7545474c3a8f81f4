import { statSync } from "node:fs";
import { join } from "node:path";
import { openStack } from "../../setup/openStack";
import { hasOwnPassphrase, usesBuiltInBackend } from "../../stack/backend";
import { withoutSalt } from "../../stack/ensureStack";
import { readIfPresent, replaceFile } from "../../stack/files";
import { policyFlags } from "../../stack/policies";
import { runForeground } from "../../stack/process";
import { configFlags, runPulumi, runsProgram, withFlags, workingStackFile } from "../../stack/pulumi";
import { recoverFromKill } from "../../stack/recover";
import type { Stack } from "../../stack/stack";
import { refusalOf } from "./refusal";

/** Runs an arbitrary `pulumi` command on the stack. */
export async function pulumi(stack: Stack, args: readonly string[]): Promise<number> {
    const refusal = refusalOf(args, stack.isProgram ? stack.name : undefined);
    if (refusal !== undefined) {
        throw new Error(refusal);
    }
    const [command = "", subcommand = ""] = args;
    const [isInit, isImport] = ["init", "import"].map((name) => command === "stack" && subcommand === name);
    const hasPassphrase = hasOwnPassphrase() || readIfPresent(join(stack.folder, "passphrase")) !== "";
    await openStack(stack, {
        creates: isInit === true || isImport === true || (command === "config" && subcommand.startsWith("set")),
        initFlags:
            isInit === true
                ? args.slice(2).filter((word) => ![stack.qualifiedName, "--non-interactive"].includes(word))
                : [],
        acceptsLostState: isInit === true || (isImport === true && hasPassphrase),
    });
    if (runsProgram(command)) {
        const policies = /^(up|pre)/.test(command) ? await policyFlags(stack, args) : [];
        await recoverFromKill(stack);
        await runPulumi(stack, withFlags(args, policies));
    } else if (command === "config") {
        await configure(stack, args);
    } else if (command !== "stack" && command !== "cancel") {
        process.env["PULUMI_STACK"] = stack.qualifiedName;
        return runForeground("pulumi", ["--cwd", stack.project, ...args]);
    } else if (isInit !== true || !stack.isProgram) {
        await runPulumi(stack, args);
    }
    return 0;
}

/** Runs `pulumi config`. With the default backend, Pulumi edits a private copy of Pulumi.STACK.yaml. */
async function configure(stack: Stack, args: readonly string[]): Promise<void> {
    const before = readIfPresent(workingStackFile(stack));
    await runPulumi(stack, withFlags(args, configFlags(stack)));
    const after = readIfPresent(workingStackFile(stack));
    if (usesBuiltInBackend(stack) && after !== before) {
        // Copy the edits to the real stack file. Omit the encryption salt, to keep it out of git.
        replaceFile(stack.file, withoutSalt(after), statSync(stack.file).mode);
    }
}
