import { parseDocument, visit } from "yaml";
import { isObject } from "../../../base/isObject";
import { ProblemsError } from "../../../base/problems";
import { describeYamlError, withUnixLineEnds } from "../../../base/yamlInput";
import { platforms } from "../../../components/platforms/platforms";
import { isEncrypted } from "../../stack/summary";
import { parseConfig } from "../../../config";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { numberOf, stripProjectPrefix } from "../../../config/misread";
import { rawValue, secretKeys } from "../../../config/readKeys";
import { messageOf } from "../../../config/values/readers";

/** A stack file, validated without running Pulumi. */
export interface StackFile {
    readonly problems: readonly string[];
    /** Absent if validation failed, or if part of the configuration cannot be read from the stack file. */
    readonly config?: ClusterConfig;
}

/** Parses and validates the config in `saved`, which is the text of Pulumi.<stack>.yaml. */
export function readStackFile(stack: string, saved: string): StackFile {
    const text = withUnixLineEnds(saved);
    let file: unknown;
    try {
        file = parseAsEngine(text);
    } catch (error) {
        return { problems: [`Pulumi.${stack}.yaml: ${messageOf(error)}`] };
    }
    const { environment } = isObject(file) ? file : {};
    // Skip validation if the stack imports a Pulumi ESC environment, since the file then has only part of the config.
    if (environment !== undefined) {
        return { problems: [] };
    }
    const own = ownEntries(file);
    const texts = Object.fromEntries(own.map(([name, value]) => [name, rawValue(value)]));
    const unencrypted = secretKeys(texts).filter((key) => !hasSecret(own, key));
    try {
        return {
            problems: [],
            config: parseConfig(platforms, stack, texts, unencrypted, { file: text, project: "pulumi-kubeadm" }),
        };
    } catch (error) {
        if (!(error instanceof ProblemsError)) {
            throw error;
        }
        const encrypted = own.map(([name]) => name).filter((name) => hasSecret(own, name));
        const { problems } = error;
        // Ignore errors about encrypted config values, since only Pulumi can decrypt them.
        return { problems: problems.filter((problem) => !encrypted.some((name) => problem.startsWith(`${name}:`))) };
    }
}

/** Whether the config key `name` is set in a stack file. Works even if the configuration is invalid. */
export function hasValue(text: string, name: string): boolean {
    try {
        return ownEntries(parseAsEngine(withUnixLineEnds(text))).some(
            ([key, value]) => key === name && rawValue(value) !== "",
        );
    } catch {
        return false;
    }
}

/** The stack file's config entries for this Pulumi project, with the project prefix removed from each key. */
function ownEntries(file: unknown): [string, unknown][] {
    const config = isObject(file) && isObject(file["config"]) ? file["config"] : {};
    return Object.entries(config).flatMap(([key, value]): [string, unknown][] => {
        const name = stripProjectPrefix(key, "pulumi-kubeadm");
        return name === undefined ? [] : [[name, value]];
    });
}

/** Parses YAML with Pulumi's number syntax, in which `010` is octal and `1_000` is 1000. */
function parseAsEngine(text: string): unknown {
    const document = parseDocument(text, { merge: true });
    // Allow multiple YAML documents. Pulumi reads only the first, and `misplacedKeys` reports keys in later ones.
    const error = document.errors.find(({ code }) => code !== "MULTIPLE_DOCS");
    if (error !== undefined) {
        throw new Error(describeYamlError(text, error));
    }
    visit(document, {
        Scalar: (_, node) => {
            const read = numberOf(node);
            if (read !== undefined) {
                // Use a string if a JavaScript number would lose precision.
                node.value = String(Number(read)) === String(read) ? Number(read) : String(read);
            }
        },
    });
    return document.toJS();
}

function hasSecret(own: readonly (readonly [string, unknown])[], key: string): boolean {
    return own.some(([name, value]) => name === key && isEncrypted(value));
}
