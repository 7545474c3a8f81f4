/* The JSON schema of a stack file, for editors. It checks names and forms; the preview checks the values. */
import { parse } from "yaml";
import type { Key } from "../config/key";
import { projectName } from "../config/projectName";
import { minorsWithTables, tableOf } from "../config/tables/upstream";
import { type Reader, trueOrFalse, wholeNumber } from "../config/values/readers";

type Schema = Readonly<Record<string, unknown>>;

/** Forms that every value may have: encrypted, empty, or JSON in a string, as `pulumi config set` writes it. */
const opaque = {
    type: ["object", "string", "null"],
    patternProperties: { "^secure$": { type: "string" } },
    additionalProperties: false,
    pattern: String.raw`^$|^\s*[\[{]`,
};

/** The schema of the whole file, from those of the keys. Editors offer the keys with the project's prefix. */
export function stackSchema(keys: Readonly<Record<string, Schema>>): Schema {
    const references = (nameOf: (key: string) => string): Schema =>
        Object.fromEntries(Object.keys(keys).map((key) => [nameOf(key), { $ref: `#/definitions/${key}` }]));
    return {
        $schema: "http://json-schema.org/draft-07/schema#",
        $comment: "Generated from config/keys.ts by npm run fix.",
        title: `A stack file of ${projectName}`,
        type: ["object", "null"],
        properties: {
            config: {
                type: ["object", "null"],
                properties: references((key) => `${projectName}:${key}`),
                patternProperties: {
                    [`^(?!${projectName}:)[^:]+:`]: { description: "A setting of Pulumi or of a provider." },
                    ...references((key) => `^(${projectName}:config:)?${key}$`),
                },
                additionalProperties: false,
            },
        },
        patternProperties: { [`^${projectName}:`]: false },
        definitions: { opaque, ...keys },
    };
}

/** The schema of one key's value. */
export function keySchema(name: string, { type, read, example }: Key): Schema {
    return {
        ...(example === undefined ? {} : { examples: [parse(example) as unknown] }),
        ...orOpaque(upstreamFields(name) ?? formOf(read) ?? { type: jsonTypes(type) }),
    };
}

function orOpaque(form: Schema | undefined): Schema {
    return form === undefined ? {} : { anyOf: [form, { $ref: "#/definitions/opaque" }] };
}

/** What a reader accepts; undefined if it does not tell. */
function formOf(read: Reader<unknown>): Schema | undefined {
    const { shape } = read;
    if (read === wholeNumber) {
        return { type: ["integer", "string"], minimum: 0, pattern: "^[0-9]+$" };
    }
    if (read === trueOrFalse) {
        return { type: ["boolean", "string"], pattern: "^(true|false)$" };
    }
    if (shape === undefined) {
        return undefined;
    }
    if ("words" in shape) {
        return { enum: shape.words };
    }
    if ("items" in shape) {
        return { type: "array", items: orOpaque(formOf(shape.items)) };
    }
    if ("values" in shape) {
        return { type: "object", additionalProperties: orOpaque(formOf(shape.values)) };
    }
    const fields = Object.entries(shape.fields).map(([name, field]) => [name, orOpaque(formOf(field))] as const);
    return { type: "object", properties: Object.fromEntries(fields), additionalProperties: false };
}

/** The top-level fields of the kubelet or of kube-proxy, in any supported version. */
function upstreamFields(key: string): Schema | undefined {
    if (key !== "kubelet" && key !== "kubeProxy") {
        return undefined;
    }
    const paths = minorsWithTables().flatMap((minor) => [...tableOf(key, minor).keys()]);
    const properties = Object.fromEntries(paths.sort().map((path) => [path.replace(/\..*/, ""), {}]));
    return { type: "object", properties, additionalProperties: false };
}

/** Flags may be kubeadm's list, a list may be comma-separated, and dual-stack subnets may be a list. */
function jsonTypes(type: string): string[] {
    if (type.startsWith("map")) {
        return type === "map of flags" ? ["object", "array"] : ["object"];
    }
    return type.startsWith("list") || type === "CIDRs" ? ["array", "string"] : ["string", "number"];
}
