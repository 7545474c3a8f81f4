/* Finds, reads and writes the kubeconfig files that the user's kubectl reads. */
import * as fs from "node:fs";
import { homedir } from "node:os";
import { delimiter, dirname, join, resolve } from "node:path";
import { type Document, isMap, isSeq, parse, parseDocument } from "yaml";
import { describeYamlError, withUnixLineEnds } from "../../../base/yamlInput";
import { variable } from "../files";

/** Kubeconfig files in kubectl's order of precedence. New entries go to the first. */
export type Paths = readonly [string, ...string[]];

/** The existing files of KUBECONFIG, or else its last, as kubectl chooses them. */
export function userKubeconfigs(list = variable("KUBECONFIG") ?? ""): Paths {
    const named = list.split(delimiter).flatMap((path) => (path === "" ? [] : [resolve(path)]));
    const existing = named.filter((path) => fs.existsSync(path) && path !== "/dev/null");
    const [first = named.at(-1) ?? join(homedir(), ".kube", "config"), ...others] = new Set(existing);
    return [first, ...others];
}

/** Parses without interpreting numbers and booleans, so that they are written back as they were. */
export function parseKubeconfig(text: string): Document {
    return parseDocument(text, { schema: "failsafe", customTags: ["null"] });
}

/** Throws unless all files can be read, and the first can be written. Changes nothing. */
export function checkKubeconfigs(paths: Paths): void {
    paths.forEach(read);
    requireWritable(paths[0]);
    if (fs.existsSync(`${paths[0]}.lock`)) {
        throw lockError(paths[0]);
    }
}

/** Lets `edit` change the files' documents, and writes those that it changed. */
export function editKubeconfigs<T>(paths: Paths, edit: (documents: readonly [Document, ...Document[]]) => T): T {
    const [first, others] = [read(paths[0]), paths.slice(1).map(read)];
    const result = edit([first.document, ...others.map(({ document }) => document)]);
    const changed = [first, ...others].filter(({ document, before }) => render(document) !== before);
    for (const { path } of changed) {
        requireWritable(path);
    }
    for (const { path, document, text } of changed) {
        const yaml = render(document);
        write(path, text, /^\s*\{\s*"/.test(text) ? `${JSON.stringify(parse(yaml), undefined, 4)}\n` : yaml);
    }
    return result;
}

function render(document: Document): string {
    return document.toString({ lineWidth: 0, indentSeq: false });
}

function readText(path: string): string {
    if (!fs.existsSync(path)) {
        return "";
    }
    if (!fs.statSync(path).isFile()) {
        throw new Error(`the kubeconfig ${path} is not a regular file; set KUBECONFIG to a file`);
    }
    const bytes = fs.readFileSync(path);
    const encoding = { fffe: "utf-16le", feff: "utf-16be" }[bytes.toString("hex", 0, 2)];
    return withUnixLineEnds(new TextDecoder(encoding).decode(bytes));
}

function read(path: string): { path: string; text: string; document: Document; before: string } {
    const text = readText(path);
    const isEmpty = text.split("\n").every((line) => /^\s*(#.*|---)?$/.test(line));
    const document = parseKubeconfig(isEmpty ? `${text}\napiVersion: v1\nkind: Config\n`.trimStart() : text);
    const [error] = document.errors;
    const isConfig =
        isMap(document.contents) &&
        (document.get("kind") ?? "Config") === "Config" &&
        ["clusters", "users", "contexts"].every((key) => !document.get(key) || isSeq(document.get(key)));
    if (error !== undefined || !isConfig) {
        const reason = error === undefined ? "" : ` (${describeYamlError(text, error)})`;
        throw new Error(`${path} is not a valid kubeconfig${reason}; correct it, or set KUBECONFIG to another file`);
    }
    return { path, text, document, before: render(document) };
}

function requireWritable(path: string): void {
    let existing = path;
    while (!fs.existsSync(existing)) {
        existing = dirname(existing);
    }
    try {
        fs.accessSync(existing, fs.constants.W_OK);
    } catch {
        throw new Error(`the kubeconfig ${path} is not writable; change that, or set KUBECONFIG to another file`);
    }
}

function lockError(path: string): Error {
    return new Error(`another program is changing ${path}; try again, or remove ${path}.lock if it is left over`);
}

/** Replaces a file atomically under kubectl's lock. Its mode, its owner and symbolic links to it stay. */
function write(path: string, before: string, after: string): void {
    fs.mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
    try {
        fs.writeFileSync(`${path}.lock`, "", { flag: "wx" });
    } catch (error) {
        throw (error as NodeJS.ErrnoException).code === "EEXIST" ? lockError(path) : error;
    }
    const leftovers = [`${path}.lock`];
    try {
        if (readText(path) !== before) {
            throw lockError(path);
        }
        // Creates a missing file, also at the end of a dangling link.
        fs.appendFileSync(path, "", { mode: 0o600 });
        const target = fs.realpathSync(path);
        const [{ mode, uid, gid }, temporary] = [fs.statSync(target), `${target}.${process.pid}`];
        leftovers.push(temporary);
        fs.writeFileSync(temporary, after, { mode: 0o600, flag: "wx", flush: true });
        try {
            fs.chownSync(temporary, uid, gid);
            fs.chmodSync(temporary, mode);
            fs.renameSync(temporary, target);
        } catch {
            // The file belongs to another user, or is mounted into a container.
            fs.writeFileSync(target, after);
        }
    } finally {
        for (const file of leftovers) {
            fs.rmSync(file, { force: true });
        }
    }
}
