import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import type { Key } from "../config/key";
import { argumentKeys, keys } from "../config/keys";
import { declarations } from "./declarations";
import { keyTopics } from "./keyTopics";
import { keySchema, stackSchema } from "./stackSchema";

const root = join(__dirname, "..");
const platforms = "components/platforms";
/** The files that define the configuration keys. A key's doc comment is its description. */
const sources = [
    "config/keys.ts",
    ...readdirSync(join(root, platforms)).map((platform) => `${platforms}/${platform}/settings.ts`),
].filter((file) => existsSync(join(root, file)));

/**
 * The `config` section of Pulumi.yaml. It declares no types, because Pulumi would then reject an invalid value before
 * the program could print a more helpful error.
 */
export function schema(): Record<string, { description: string; default: unknown }> {
    return mapKeys((name, key, description) => {
        // Take the first sentence of the key's description, and strip its Markdown.
        const [summary = ""] = description.replace(/`|\[([^\]]*)\]\([^)]*\)/g, "$1").split(/\.(?: |$)/);
        const example =
            key.example ?? ("default" in key && inline(key.default) !== "{}" ? inline(key.default) : undefined);
        const hint = example === undefined ? "" : `; for example ${example}`;
        return {
            description: summary + (key.secret === true ? `; set it with pulumi config set --secret ${name}` : hint),
            // Use "" if there is no default. Otherwise Pulumi would treat the key as required.
            // Use it for `platform` too, so that the program can tell whether the user chose one.
            default: "default" in key && name !== "platform" ? key.default : "",
        };
    });
}

/** The part of docs/configuration.md that `tables` generates. Prettier would pad each row to the longest one. */
export const tablesPlace = /(?<=<!-- prettier-ignore-start -->\n).*?(?=<!-- prettier-ignore-end -->)/s;

/** The Markdown tables of config keys, by topic. */
export function tables(): string {
    const rows = mapKeys((name, key, description) => {
        const [see = "", target] = / See \[[^\]]*\]\(([^)]*)\)\./.exec(description) ?? [];
        const title = target === undefined ? `\`${name}\`` : `[\`${name}\`](${target})`;
        const type = `${key.secret === true ? "secret " : ""}${key.type}${key.fixed === undefined ? "" : ", fixed"}`;
        const cells = [
            `${title}<a id="${name.toLowerCase()}"></a><br>${type}`,
            defaultOf(key),
            description.replace(see, ""),
        ];
        return `${cells.map((cell) => cell.replaceAll("|", "\\|")).join(" | ")}\n`;
    });
    const sections = Object.entries(keyTopics).map(
        ([topic, names]) =>
            `\n### ${topic}\n\nKey | Default | Meaning\n---|---|---\n${names.map((name) => rows[name]).join("")}`,
    );
    return `${sections.join("")}\n`;
}

/** The text of stack.schema.json. */
export function jsonSchema(): string {
    const schemas = mapKeys((name, key, description) => ({
        description:
            `${withoutLinks(description)} Default: ${defaultOf(key)}.` +
            (key.fixed === undefined ? "" : " Fixed once the cluster exists.") +
            (key.secret === true ? " Must be a secret." : ""),
        ...keySchema(name, key),
    }));
    return `${JSON.stringify(stackSchema(schemas), undefined, 2)}\n`;
}

/** The fields of the interface `KubeadmClusterArgs`, as TypeScript source. */
export function argumentTypes(): string {
    const fields = mapKeys((name, key, description) => {
        const isRequired = name === "hosts";
        const isEmpty = !("default" in key) || ['""', "{}", "[]"].includes(inline(key.default));
        const value = isEmpty ? "" : `\n     * @default ${inline(key.default)}`;
        const comment = withoutLinks(description).replace(/(.{1,108})(?: |$)/g, "\n     * $1");
        return `    /**${comment}${value}\n     */\n    ${name}${isRequired ? "" : "?"}: ${argumentType(name, key)};\n`;
    });
    return argumentKeys.map((name) => fields[name]).join("");
}

function argumentType(name: string, { type }: Key): string {
    if (name === "hosts") {
        return "Record<string, KubeadmHost>";
    }
    const isText = /^(text|CIDRs|path|URL|TOML|IPv4.*|number or percentage)$/.test(type);
    const others: Readonly<Record<string, string>> = {
        number: "number",
        boolean: "boolean",
        "list of maps": "pulumi.Input<Record<string, any>>[]",
    };
    const list = type.startsWith("list") ? "pulumi.Input<string>[]" : "Record<string, any>";
    return `pulumi.Input<${isText ? "string" : (others[type] ?? list)}>`;
}

/** Replaces Markdown links with their text, and drops "See …" sentences. */
function withoutLinks(text: string): string {
    return text.replace(/ See (below|\[[^\]]*\]\([^)]*\))\./g, "").replace(/\[([^\]]*)\]\([^)]*\)/g, "$1");
}

function defaultOf(key: Key): string {
    if ("default" in key) {
        return key.default === "" ? "none" : `\`${inline(key.default)}\``;
    }
    return "computed" in key ? key.computed : key.absent;
}

/** Formats a value as one line of YAML. */
function inline(value: unknown): string {
    return stringify(value, { collectionStyle: "flow", flowCollectionPadding: false, lineWidth: 0 }).trim();
}

function mapKeys<T>(describe: (name: string, key: Key, description: string) => T): Record<string, T> {
    const source = sources.map((file) => readFileSync(join(root, file), "utf8")).join("\n");
    const comments = source.matchAll(/^ {4}\/\*\*((?:(?!\*\/).)*)\*\/\n {4}(\w+): \{/gms);
    const descriptions = new Map(
        [...comments].map(([, comment = "", name = ""]) => [name, comment.replace(/\s*\n\s*\*/g, "").trim()]),
    );
    return Object.fromEntries(
        Object.entries<Key>(keys).map(([name, key]) => {
            const description = descriptions.get(name);
            if (description === undefined) {
                throw new Error(`the key ${name} has no doc comment; add one that describes the key`);
            }
            return [name, describe(name, key, description)];
        }),
    );
}

/** Regenerates the config key descriptions in Pulumi.yaml and other files. The output follows Prettier's style. */
function main(): void {
    rewrite("Pulumi.yaml", /^config:\n.*/ms, stringify({ config: schema() }, { lineWidth: 0 }));
    rewrite("docs/configuration.md", tablesPlace, tables());
    writeFileSync(join(root, "stack.schema.json"), jsonSchema());
    rewrite("components/kubeadmCluster/args.ts", /(?<=KubeadmClusterArgs \{\n).*?(?=^\})/ms, argumentTypes());
    writeFileSync(join(root, "components/package.d.ts"), declarations());
}

function rewrite(file: string, old: RegExp, text: string): void {
    const path = join(root, file);
    writeFileSync(
        path,
        readFileSync(path, "utf8").replace(old, () => text),
    );
}

if (require.main === module) {
    main();
}
