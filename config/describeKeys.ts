import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import type { Key } from "./key";
import { argumentKeys, keys } from "./keys";

const root = join(__dirname, "..");
const platforms = "components/platforms";
/** Where the keys are, with their doc comments. */
const sources = [
    "config/keys.ts",
    ...readdirSync(join(root, platforms)).map((platform) => `${platforms}/${platform}/settings.ts`),
].filter((file) => existsSync(join(root, file)));

/** What Pulumi.yaml says of each key. It names no types: the engine would refuse a value before the program says why. */
export function schema(): Record<string, { description: string; default: unknown }> {
    return ofEach((name, key, description) => {
        // Of a sentence with links and code, its words.
        const [summary = ""] = description.replace(/`|\[([^\]]*)\]\([^)]*\)/g, "$1").split(/\.(?: |$)/);
        const example =
            key.example ?? ("default" in key && inline(key.default) !== "{}" ? inline(key.default) : undefined);
        const how = key.secret === true ? `by pulumi config set --secret ${name}` : example;
        return {
            description: how === undefined ? summary : `${summary}; for example ${how}`,
            // Without one, Pulumi insists on a value.
            default: "default" in key ? key.default : "",
        };
    });
}

/** The list in docs/configuration.md. */
export function list(): string {
    const entries = ofEach((name, key, description) => {
        const type = `${key.secret === true ? "secret " : ""}${key.type}`;
        const fixed = key.fixed === undefined ? "" : ", fixed";
        return wrapped(`- **\`${name}\`** (${type}, default ${defaultOf(key)}${fixed}): ${description}`);
    });
    return Object.values(entries).join("");
}

/** The arguments of the component `KubeadmCluster`, for those who write programs with it. */
export function argumentTypes(): string {
    const fields = ofEach((name, key, description) => {
        const isRequired = name === "hosts" || name === "hostsKey";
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
    const isText = /^(text|path|URL|TOML|IPv4.*|number or percentage)$/.test(type);
    const others: Readonly<Record<string, string>> = { number: "number", boolean: "boolean" };
    const list = type.startsWith("list") ? "pulumi.Input<string>[]" : "Record<string, any>";
    return `pulumi.Input<${isText ? "string" : (others[type] ?? list)}>`;
}

/** Of a text with links its words, without sentences that are one. */
function withoutLinks(text: string): string {
    return text.replace(/ See (below|\[[^\]]*\]\([^)]*\))\./g, "").replace(/\[([^\]]*)\]\([^)]*\)/g, "$1");
}

/** An entry of a list in lines of at most 120 letters, where code fits into one. */
function wrapped(text: string): string {
    const [space, kept] = [" ", "\u00a0"];
    const whole = text.replace(/`[^`]*`/g, (code) => code.replaceAll(space, kept));
    const lines = whole.replace(/(.{1,118})(?: |$)/g, "$1\n  ");
    return `${lines.replaceAll(kept, space).trimEnd()}\n`;
}

function defaultOf(key: Key): string {
    if ("default" in key) {
        return key.default === "" ? "none" : `\`${inline(key.default)}\``;
    }
    return "computed" in key ? key.computed : key.absent;
}

/** A value as people type it in one line. */
function inline(value: unknown): string {
    return stringify(value, { collectionStyle: "flow", flowCollectionPadding: false, lineWidth: 0 }).trim();
}

function ofEach<T>(describe: (name: string, key: Key, description: string) => T): Record<string, T> {
    const source = sources.map((file) => readFileSync(join(root, file), "utf8")).join("\n");
    const comments = source.matchAll(/^ {4}\/\*\*((?:(?!\*\/).)*)\*\/\n {4}(\w+): \{/gms);
    const descriptions = new Map(
        [...comments].map(([, comment = "", name = ""]) => [name, comment.replace(/\s*\n\s*\*/g, "").trim()]),
    );
    return Object.fromEntries(
        Object.entries<Key>(keys).map(([name, key]) => {
            const description = descriptions.get(name);
            if (description === undefined) {
                throw new Error(`the key ${name} has no doc comment, which is its description`);
            }
            return [name, describe(name, key, description)];
        }),
    );
}

/** Writes all of it; the format is Prettier's. */
function main(): void {
    rewrite("Pulumi.yaml", /^config:\n.*/ms, stringify({ config: schema() }, { lineWidth: 0 }));
    rewrite("docs/configuration.md", /^- \*\*`.*?\n(?=\n)/ms, list());
    rewrite("component/args.d.ts", /(?<=KubeadmClusterArgs \{\n).*?(?=^\})/ms, argumentTypes());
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
