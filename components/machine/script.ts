import { gzipSync } from "fflate";
import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { packageRoot } from "../../base/packageRoot";

/** An input of a script. Lists become bash arrays. */
export type Value = string | number | boolean | readonly string[] | Embedded;

/** A script that is the value of another script's input. Only its `intent` counts towards that script's intent. */
export interface Embedded {
    readonly text: string;
    readonly intent: string;
}

/** The command that turns the output of `pack` back into a script. Both GNU and macOS base64 accept `--decode`. */
export const unpack = "base64 --decode | gunzip";

/** The folder of the shared bash helper files that any script can include. */
const sharedParts = join("components", "machine", "parts");

/**
 * A bash script assembled from prelude.sh, function libraries ("parts") and a main file. Comment lines are removed.
 * Each of these files declares the variables that it requires in lines of the form `: "${NAME:?}"`.
 */
export class Script {
    readonly name: string;
    readonly text: string;
    /** The number in the main file's line `# Revision: N`. Raising it reruns the script on existing machines. */
    readonly revision: number;
    private readonly declared: readonly string[];
    private readonly parts: readonly string[];
    private packedText: Uint8Array | undefined;

    /**
     * `parts` are function libraries to include, looked up in the `parts` folder next to the script, then in
     * `sharedParts`.
     */
    constructor(
        private readonly file: string,
        ...parts: readonly string[]
    ) {
        this.name = basename(file, ".sh");
        this.text = [...["prelude.sh", ...parts].map((part) => partOf(file, part)), file]
            .map(readScript)
            .join("\n")
            .replaceAll(/^ *#.*\n/gm, "");
        this.revision = revisionIn(readScript(file));
        this.declared = declaredNames(this.text);
        this.parts = parts;
    }

    /** A copy of this script that also includes the given bash helper files. */
    with(...more: readonly string[]): Script {
        return new Script(this.file, ...this.parts, ...more);
    }

    /** Throws unless `names` lists exactly the input variables that the script declares. */
    check(names: readonly string[]): void {
        const missing = this.declared.filter((name) => !names.includes(name));
        const unknown = names.filter((name) => !this.declared.includes(name));
        if (missing.length > 0) {
            throw new Error(`${this.name}.sh needs a value for ${missing.join(", ")}`);
        }
        if (unknown.length > 0) {
            throw new Error(`${this.name}.sh does not declare ${unknown.join(", ")}`);
        }
    }

    /**
     * A hash of what the script should achieve: its name, its revision and its non-empty values, but not its text
     * (ADR 38). It is as secret as the values.
     */
    intent(values: Readonly<Record<string, Value>>): string {
        this.check(Object.keys(values));
        const given = Object.entries(values)
            .filter(([, value]) => value !== "" && !(isList(value) && value.length === 0))
            .map(([name, value]) => `${name}=${isEmbedded(value) ? value.intent : quoteValue(value)}`);
        return hashOf([this.name, this.revision, given.sort()]);
    }

    /** The script's text, without comments and preceded by the assignments of its variables. */
    render(values: Readonly<Record<string, Value>>): string {
        this.check(Object.keys(values));
        return [...assignments(values), this.text].join("\n");
    }

    /** Like `render`, but without indentation and most blank lines, to fit EC2's size limit for user data. */
    renderShort(values: Readonly<Record<string, Value>>): string {
        this.check(Object.keys(values));
        return [...assignments(values), short(this.text)].join("\n");
    }

    /**
     * Renders the script, then gzips and base64-encodes it, which shrinks it to about a third; `unpack` reverses this.
     * Size matters because Pulumi stores each Command resource's stdin twice, and rewrites the whole state after every
     * resource operation. `header` lines are put before the variables.
     */
    pack(values: Readonly<Record<string, Value>>, ...header: readonly string[]): string {
        this.check(Object.keys(values));
        this.packedText ??= gzip(this.text);
        const front = gzip([...header, ...assignments(values), ""].join("\n"));
        return Buffer.concat([front, this.packedText]).toString("base64");
    }
}

/** Reads a script without stripping its comments. `file` is relative to the package root. */
export function readScript(file: string): string {
    return readFileSync(join(packageRoot, file), "utf8");
}

/** Reads a self-contained script that another script installs on a machine. */
export function embedFile(file: string): Embedded {
    const text = readScript(file).trimEnd();
    return { text, intent: hashOf([basename(file, ".sh"), revisionIn(text)]) };
}

/** The number in a script's line `# Revision: N`, or 1 if it has no such line. */
export function revisionIn(text: string): number {
    const lines = text.match(/^\s*#\s*revision\s*:.*$/gim) ?? ["# Revision: 1"];
    const [, revision] = /^# Revision: ([1-9]\d*)$/.exec(lines.join("\n")) ?? [];
    if (revision === undefined) {
        throw new Error(`a script has ${JSON.stringify(lines)}; it may have one line of the form "# Revision: 2"`);
    }
    return Number(revision);
}

/** The SHA-256 of a JSON value. */
export function hashOf(value: unknown): string {
    return createHash("sha256").update(JSON.stringify(value)).digest("hex");
}

/**
 * Finds a bash helper file that a script includes. For the script a/x.sh or a/parts/x.sh, looks in a/parts, then in
 * `sharedParts`.
 */
function partOf(file: string, part: string): string {
    const folder = dirname(file);
    const own = join(basename(folder) === "parts" ? folder : join(folder, "parts"), part);
    return existsSync(join(packageRoot, own)) ? own : join(sharedParts, part);
}

/** Quotes a string for bash. Throws if it contains a NUL character, which a bash variable cannot store. */
export function quote(text: string): string {
    if (text.includes("\0")) {
        throw new Error("a value for a script contains a NUL character, which bash cannot hold");
    }
    return `'${text.replaceAll("'", String.raw`'\''`)}'`;
}

/**
 * Compresses deterministically, with fflate. The output of Node's zlib varies by CPU, which Pulumi would see as a
 * changed input.
 */
export function gzip(text: string): Uint8Array {
    return gzipSync(Buffer.from(text), { level: 9, mtime: 0 });
}

/**
 * Removes indentation, line continuations and most blank lines. It does this inside strings and here-documents too, so
 * those must not have indented lines or lines that end in a backslash.
 */
function short(text: string): string {
    return text.replaceAll(/ \\\n */g, " ").replaceAll(/^ +|(?<=^(?:}|: .*|readonly .*)\n)\n/gm, "");
}

/** One bash assignment for each variable. */
export function assignments(values: Readonly<Record<string, Value>>): string[] {
    return Object.entries(values).map(([name, value]) => `${name}=${quoteValue(value)}`);
}

function quoteValue(value: Value): string {
    return isList(value) ? `(${value.map(quote).join(" ")})` : quote(isEmbedded(value) ? value.text : String(value));
}

function isList(value: Value): value is readonly string[] {
    return Array.isArray(value);
}

function isEmbedded(value: Value): value is Embedded {
    return typeof value === "object" && !isList(value);
}

function declaredNames(text: string): string[] {
    const declarations = text.split("\n").filter((line) => line.startsWith(': "${'));
    const names = declarations.flatMap((line) => [...line.matchAll(/\$\{([A-Z][A-Z0-9_]*)(?:\[@\])?[:?-]/g)]);
    return [...new Set(names.flatMap((match) => match[1] ?? []))];
}
