import { RunError } from "@pulumi/pulumi";
import { parseDocument, visit } from "yaml";
import { parseConfig } from "../../config";
import type { ClusterConfig } from "../../config/clusterConfig";
import { numberOf, ownName } from "../../config/misread";
import { secretKeys } from "../../config/readKeys";
import { messageOf } from "../../config/values/readers";

/** What a stack's file says, read without the engine. */
export interface StackFile {
    readonly problems: readonly string[];
    /** Absent where there are problems, and where the file does not have the whole configuration. */
    readonly config?: ClusterConfig;
}

/** Reads the text of a stack's file as the engine hands it to the program. */
export function readStackFile(stack: string, text: string): StackFile {
    let file: unknown;
    try {
        file = parseAsEngine(text);
    } catch (error) {
        return { problems: [`Pulumi.${stack}.yaml: ${messageOf(error).split("\n")[0] ?? ""}`] };
    }
    const { config, environment } = isMap(file) ? file : {};
    // The rest is in Pulumi's service.
    if (environment !== undefined) {
        return { problems: [] };
    }
    const own = Object.entries(isMap(config) ? config : {}).flatMap(([key, value]): [string, unknown][] => {
        const name = ownName(key, "pulumi-kubeadm");
        return name === undefined ? [] : [[name, value]];
    });
    const texts = Object.fromEntries(own.map(([name, value]) => [name, textOf(value)]));
    const open = secretKeys(texts).filter((key) => !hasSecret(own, key));
    try {
        return { problems: [], config: parseConfig(stack, texts, open, { file: text, project: "pulumi-kubeadm" }) };
    } catch (error) {
        if (!(error instanceof RunError)) {
            throw error;
        }
        const encrypted = own.map(([name]) => name).filter((name) => hasSecret(own, name));
        const problems = messageOf(error).split("\n  ").slice(1);
        // What is encrypted is read by the engine alone.
        return { problems: problems.filter((problem) => !encrypted.some((name) => problem.startsWith(`${name}:`))) };
    }
}

/** YAML with the engine's numbers; one that JavaScript would round is its digits. */
function parseAsEngine(text: string): unknown {
    const document = parseDocument(text);
    const [error] = document.errors;
    if (error !== undefined) {
        throw error;
    }
    visit(document, {
        Scalar: (_, node) => {
            const read = numberOf(node);
            if (read !== undefined) {
                node.value = String(Number(read)) === String(read) ? Number(read) : String(read);
            }
        },
    });
    return document.toJS();
}

function textOf(value: unknown): string {
    if (typeof value === "string") {
        return value;
    }
    return value === null || value === undefined ? "" : JSON.stringify(value);
}

function hasSecret(own: readonly (readonly [string, unknown])[], key: string): boolean {
    return own.some(([name, value]) => name === key && isEncrypted(value));
}

/** Whether a value is `{ secure: … }`, or has one in it. */
function isEncrypted(value: unknown): boolean {
    if (typeof value !== "object" || value === null) {
        return false;
    }
    const isSecret = Object.keys(value).join() === "secure" && typeof Object.values(value)[0] === "string";
    return isSecret || Object.values(value).some(isEncrypted);
}

function isMap(value: unknown): value is Readonly<Record<string, unknown>> {
    return typeof value === "object" && value !== null && !Array.isArray(value);
}
