import * as pulumi from "@pulumi/pulumi";
import { resolveOutputs } from "../../base/resolveOutputs";
import { isScriptStep, type ScriptStep } from "./peerScript";

/** Extracts the warnings from a script's output. Each line `NODE: warning: TEXT` is returned as `NODE: TEXT`. */
export function warningsIn(output: unknown): string[] {
    const matches = typeof output === "string" ? [...output.matchAll(/^([^:\n]+): warning: (.+)$/gm)] : [];
    return matches.map(([, node = "", text = ""]) => `${node}: ${text}`);
}

/**
 * A Pulumi transformation that logs script warnings, so that they stay visible after the script has finished.
 * `earlierOutputs` are the script outputs already in the Pulumi state. Warnings in those outputs are not logged again,
 * because a script that does not rerun still returns its old output.
 */
export function logStepWarnings(earlierOutputs: readonly unknown[]): pulumi.ResourceTransformation {
    const shown = new Set(earlierOutputs.flatMap(warningsIn));
    const log = async (step: ScriptStep): Promise<void> => {
        const output = await resolveOutputs(step.stdout).catch(() => undefined);
        for (const warning of warningsIn(output).filter((each) => !shown.has(each))) {
            await pulumi.log.warn(warning, step);
        }
    };
    return ({ resource }) => {
        if (isScriptStep(resource)) {
            // Defer `log`, because a transformation runs in the resource's constructor, before `stdout` is defined.
            queueMicrotask(() => void log(resource));
        }
        return undefined;
    };
}
