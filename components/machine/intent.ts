/*
 * Decides whether a step runs again (ADR 38). Pulumi reruns a Command when its stdin changes, and that stdin contains
 * the script's text. So the program sends the stored stdin again for as long as the step's intent is the same.
 */
import { isDeepStrictEqual } from "node:util";
import { gunzipSync } from "node:zlib";
import type { Script, Value } from "./script";

const replacedVariable = "PULUMI_KUBEADM_REPLACED";
const storedTextVariable = "PULUMI_KUBEADM_STORED_TEXT";

/** The environment for a preview in which a step's stdin changes only if its intent does. */
export const intentOnlyEnvironment = { [storedTextVariable]: "1" } as const;

/** The inputs of a Command that decide whether it runs again. */
export interface RunInputs {
    readonly stdin?: unknown;
    readonly triggers?: unknown;
}

/** Packs a script with its intent in the first line. */
export function packWithIntent(script: Script, values: Readonly<Record<string, Value>>): string {
    return script.pack(values, `# intent ${script.intent(values)}`);
}

/** Whether two stdins are equal, or differ at most in the text of their script. */
export function haveSameIntent(one: unknown, other: unknown): boolean {
    if (typeof one !== "string" || typeof other !== "string") {
        return false;
    }
    if (one === other) {
        return true;
    }
    const intent = intentIn(one);
    return intent !== undefined && intent === intentIn(other);
}

/**
 * The stdin for a step: that of its last run if only the script's text has changed since. A step that runs again
 * anyway, because a trigger has changed or `--replace` names it, gets the current text.
 */
export function stdinToSend(name: string, desired: RunInputs, last: RunInputs, env: NodeJS.ProcessEnv): unknown {
    const runsAnyway =
        !isDeepStrictEqual(desired.triggers ?? [], last.triggers ?? []) ||
        (env[replacedVariable] ?? "").split("\n").some((urn) => urn.endsWith(`::${name}`));
    const keepsText = !runsAnyway || env[storedTextVariable] === "1";
    return keepsText && haveSameIntent(desired.stdin, last.stdin) ? last.stdin : desired.stdin;
}

/** Undefined for a step with a delete script, and for the stdin of releases up to 0.2.0. */
function intentIn(stdin: string): string | undefined {
    const gzipMagic = "H4sI";
    const text = stdin.startsWith(gzipMagic) ? gunzipSync(Buffer.from(stdin, "base64")).toString() : "";
    return /^# intent ([0-9a-f]{64})\n/.exec(text)?.[1];
}

/**
 * The environment for a `pulumi` command line. Pulumi does not tell a program which resources `--replace` names, but
 * those steps should get the current text too.
 */
export function replaceEnvironment(args: readonly string[]): Readonly<Record<string, string>> {
    const words = args.flatMap((word) => /^(--[a-z-]+)=(.*)$/s.exec(word)?.slice(1) ?? word);
    const urns = words.filter((_, index) => ["--replace", "--target-replace"].includes(words[index - 1] ?? ""));
    return { [replacedVariable]: urns.join("\n") };
}
