/* Reads Pulumi.STACK.yaml, together with the config values of the Pulumi ESC environments that it imports. */
import { parseDocument } from "yaml";
import { withUnixLineEnds } from "../../base/yamlInput";
import { readIfPresent } from "./files";
import type { Stack } from "./stack";

type File = Pick<Stack, "file">;

/** An entry in the output of `pulumi config --json`. A secret has no value. */
interface ConfigEntry {
    readonly value?: string;
    readonly objectValue?: unknown;
}

const mergedConfigs = new Map<string, Readonly<Record<string, ConfigEntry>>>();

/** The value of a top-level key of the stack file; undefined if it is not set. */
export function stackSetting({ file }: File, key: "environment" | "encryptionsalt" | "secretsprovider"): unknown {
    return parseDocument(withUnixLineEnds(readIfPresent(file))).get(key) ?? undefined;
}

/** The flags that give a new stack the secrets provider of this stack file. Without them, Pulumi deletes that line. */
export function secretsProviderFlags(stack: File): string[] {
    const provider = stackSetting(stack, "secretsprovider");
    return typeof provider === "string" ? [`--secrets-provider=${provider}`] : [];
}

/** Whether the stack imports an environment whose values have not been read yet. */
export function hasUnreadEnvironment(stack: File): boolean {
    return !mergedConfigs.has(stack.file) && stackSetting(stack, "environment") !== undefined;
}

/** Stores the output of `pulumi config --json` for `stackText`. */
export function rememberMergedConfig({ file }: File, json: string): void {
    mergedConfigs.set(file, JSON.parse(json) as Record<string, ConfigEntry>);
}

/** The text of the stack file. Once its environments have been read, their plain values stand in place of the import. */
export function stackText({ file }: File): string {
    const [text, merged] = [readIfPresent(file), mergedConfigs.get(file)];
    if (merged === undefined) {
        return text;
    }
    const { config } = parseDocument(withUnixLineEnds(text), { merge: true }).toJS() as { readonly config?: object };
    const plain = Object.entries(merged).flatMap(([key, { value, objectValue = value }]) =>
        objectValue === undefined ? [] : [[key, objectValue] as const],
    );
    return JSON.stringify({ config: { ...config, ...Object.fromEntries(plain) } });
}
