import { readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { Script, type Value } from "../../components/machine/script";

const project = join(__dirname, "../..");
const sourceFolders = ["components", "cli"];

/** These run by themselves on the operator's computer, without the prelude; they are not sent to a machine. */
const standalone = ["cli/commands/backup/drill.sh", "cli/stack/askpass.sh", "cli/stack/kubeconfig/open-tunnel.sh"];

/** The path of every script by its file name, which is unique. */
const paths: ReadonlyMap<string, string> = new Map(
    filesOf(".sh")
        .filter((path) => !standalone.includes(path))
        .map((path): [string, string] => [basename(path), path]),
);

/** The parts that a script gets only for some configurations. `scriptFiles` does not list them. */
export const optionalParts: Readonly<Record<string, readonly string[]>> = {
    "prepare.sh": ["ipv6.sh"],
    "settle.sh": ["convert-node.sh", "rotate-keys.sh"],
};

/** The names of all scripts, parts of others included. */
export function scriptNames(): string[] {
    return [...paths.keys()];
}

/** Whether a script is only a part of others. */
export function isPart(file: string): boolean {
    return basename(dirname(scriptPath(file))) === "parts";
}

/** The text of a script, or of a part. */
export function scriptText(file: string): string {
    return readFileSync(join(project, scriptPath(file)), "utf8");
}

/** A script's path relative to the project. */
export function scriptPath(file: string): string {
    const path = paths.get(file);
    if (path === undefined) {
        throw new Error(`there is no script ${file}`);
    }
    return path;
}

/** The project-relative paths of the program's files with this suffix. */
function filesOf(ending: string): string[] {
    return sourceFolders.flatMap((folder) =>
        readdirSync(join(project, folder), { recursive: true, encoding: "utf8" })
            .filter((file) => file.endsWith(ending))
            .map((file) => join(folder, file)),
    );
}

/** The files of each script, as declared in the TypeScript sources: the main file, then its parts. */
export function scriptFiles(): readonly string[][] {
    madeOf ??= filesOf(".ts").flatMap((file) => filesIn(readFileSync(join(project, file), "utf8")));
    return madeOf;
}

let madeOf: string[][] | undefined;

/** The files of each script that one source declares. Scripts extended by `.with()` come first. */
function filesIn(source: string): string[][] {
    const named = [...source.matchAll(/(?:(\w+) = )?new Script\((\s*"[^)]*)\)/g)].map(
        ([, name, list = ""]) => [name, texts(list)] as const,
    );
    const extended = [...source.matchAll(/(\w+)\.with\(([^)]*)\)/g)].flatMap(([, base, list = ""]) =>
        named.filter(([name]) => name === base).map(([, files]) => [...files, ...texts(list)]),
    );
    return [...extended, ...named.map(([, files]) => files)];
}

function texts(list: string): string[] {
    return [...list.matchAll(/"([^"]+)"/g)].map(([, text = ""]) => basename(text));
}

/**
 * A script with the parts that the program adds to it: `programScript("init")`. If it has several variants, `without`
 * selects the first that lacks this part: `programScript("join", "etcdctl")`.
 */
export function programScript(name: string, without?: string): Script {
    const found = scriptFiles().find(
        ([file, ...parts]) => file === `${name}.sh` && !parts.includes(`${without ?? ""}.sh`),
    );
    const [file, ...parts] = found ?? [];
    if (file === undefined) {
        throw new Error(`nothing uses ${name}.sh`);
    }
    return new Script(scriptPath(file), ...parts);
}

/** A placeholder for every value that the script requires. */
export function someValues(script: Script): Record<string, Value> {
    try {
        script.check([]);
    } catch (error) {
        const [, names = ""] = /needs a value for (.*)$/.exec(String(error)) ?? [];
        return Object.fromEntries(names.split(", ").map((name) => [name, "1"]));
    }
    return {};
}
