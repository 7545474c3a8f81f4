import { statSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { type Document, isMap as isMapNode, parseDocument } from "yaml";
import { throwAll } from "../../../base/problems";
import { withUnixLineEnds } from "../../../base/yamlInput";
import { stripProjectPrefix } from "../../../config/misread";
import { projectName } from "../../../config/projectName";
import { rawValue } from "../../../config/readKeys";
import { isList, isMap, type Json, messageOf } from "../../../config/values/readers";
import { usesBuiltInBackend } from "../../stack/backend";
import { readIfPresent, replaceFile } from "../../stack/files";
import { pulumiOutput, workingStackFile } from "../../stack/pulumi";
import type { Stack } from "../../stack/stack";
import { isEncrypted } from "../../stack/summary";
import { at, type Fields, fieldsOf, textAt } from "./fields";
import { droppedKeys } from "./plan";

/**
 * Decrypts the stack file's values one by one, so that the error can name each value that cannot be decrypted, for
 * example because its passphrase was lost.
 */
export async function decrypt(stack: Stack, stored: Fields, folder: string): Promise<Fields> {
    const values: Record<string, Json> = {};
    const problems: string[] = [];
    for (const [key, value] of Object.entries(stored).filter(([name]) => !droppedKeys.includes(name))) {
        try {
            values[key] = isEncrypted(value) ? await decryptOne(stack, value, folder) : value;
        } catch (error) {
            if (!/decrypt|cipher/.test(messageOf(error))) {
                throw error;
            }
            // An undecryptable `etcdSnapshotsKey` is not an error: `adopt` reads that value from the control planes.
            if (key !== "etcdSnapshotsKey") {
                problems.push(
                    `${key}: cannot be decrypted; set it again with npm run pulumi -- config set --secret ${key} < FILE, where FILE contains the unencrypted value`,
                );
            }
        }
    }
    throwAll(`Pulumi.${stack.name}.yaml`, problems);
    return values;
}

async function decryptOne(stack: Stack, value: Json, folder: string): Promise<string> {
    const file = scratchFile(stack, folder, { [`${projectName}:value`]: value });
    return textAt(
        JSON.parse(await pulumiOutput(stack, ["config", "get", "value", "--json", "--config-file", file])),
        "value",
    );
}

/**
 * Encrypts a config value. The fields of `pki` are encrypted separately, so that `pulumi config set --path` can change
 * a single field.
 */
export async function encrypt(stack: Stack, key: string, value: Json, folder: string): Promise<Json> {
    const file = scratchFile(stack, folder, {});
    const parts = key === "pki" ? partsOf("value", value) : [["value", value] as const];
    for (const [path, part] of parts) {
        await pulumiOutput(stack, ["config", "set", "--secret", "--path", path, "--config-file", file], rawValue(part));
    }
    const encrypted = at(parseDocument(readIfPresent(file)).toJS(), `config.${projectName}:value`) ?? null;
    if (!isEncrypted(encrypted)) {
        throw new Error(`Pulumi did not encrypt ${key}; nothing was written`);
    }
    return encrypted;
}

function partsOf(path: string, value: Json): (readonly [string, Json])[] {
    if (isList(value)) {
        return value.map((item, index) => [`${path}[${index}]`, item]);
    }
    return isMap(value)
        ? Object.entries(value).flatMap(([name, inner]) => partsOf(`${path}.${name}`, inner))
        : [[path, value]];
}

/**
 * Writes a temporary copy of the stack file and returns the copy's path. The copy keeps the encryption settings, but
 * holds only the given config values.
 */
function scratchFile(stack: Stack, folder: string, config: Fields): string {
    const settings = parseDocument(readIfPresent(usesBuiltInBackend(stack) ? workingStackFile(stack) : stack.file));
    settings.set("config", config);
    const file = join(folder, "stack.yaml");
    replaceFile(file, settings.toString({ lineWidth: 0 }));
    return file;
}

export function writeStackFile({ file }: Stack, changed: Fields, removed: readonly string[]): void {
    replaceFile(file, editStackFile(readIfPresent(file), changed, removed), statSync(file).mode);
}

/** Sets and removes keys in the text of a stack file. Keeps its comments. */
export function editStackFile(text: string, changed: Fields, removed: readonly string[]): string {
    const document = parseDocument(withUnixLineEnds(text), { merge: true, intAsBigInt: true, compat: "yaml-1.1" });
    const before = fieldsOf(at(parseDocument(withUnixLineEnds(text), { merge: true }).toJS(), "config"));
    const nameOf = (key: string): string =>
        Object.keys(before).find((name) => stripProjectPrefix(name, projectName) === key) ?? `${projectName}:${key}`;
    removed.forEach((key) => document.deleteIn(["config", nameOf(key)]));
    for (const [key, value] of Object.entries(changed)) {
        update(document, ["config", nameOf(key)], before[nameOf(key)], value);
    }
    return document.toString({ lineWidth: 0 });
}

function update(document: Document, path: readonly string[], before: Json | undefined, value: Json): void {
    if (isMap(value) && !isEncrypted(value) && isMapNode(document.getIn(path))) {
        for (const [name, inner] of Object.entries(value)) {
            update(document, [...path, name], fieldsOf(before)[name], inner);
        }
    } else if (!isDeepStrictEqual(before, value)) {
        document.setIn(path, value);
    }
}
