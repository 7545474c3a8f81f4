// Lists the flags, config fields and feature gates of a Kubernetes minor version in a file such as 1.36.json.
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { tablesFolder } from "../../config/tables/upstream";

const [built = "", programs = ""] = process.argv.slice(2);
const previous = `1.${Number(built.split(".")[1]) - 1}`;
const differences = join(__dirname, `${previous}.txt`);
/** Flags that only make a component write some output and exit, such as --help. */
const notSettings = /ExtraArgs \w+ (help|version|write-config-to)$/;

write(built, entriesOf(built));
// The oldest supported Kubernetes version is not built from source. Derive its tables from the next version's tables
// and a list of differences, such as 1.35.txt.
if (existsSync(differences)) {
    write(previous, withDifferences(entriesOf(previous), readFileSync(differences, "utf8").split("\n")));
}

function entriesOf(minor: string): string[] {
    const output = (name: string, ...args: string[]): string[] =>
        execFileSync(join(programs, name), args, { encoding: "utf8" }).trim().split("\n");
    return [...output("kubernetes", "tables", minor), ...output("etcd")].filter((entry) => !notSettings.test(entry));
}

function withDifferences(entries: readonly string[], lines: readonly string[]): string[] {
    const marked = (sign: string): string[] =>
        lines.filter((line) => line.startsWith(sign)).map((line) => line.slice(2));
    const removed = marked("-");
    return [...entries.filter((entry) => !removed.some((name) => entry.endsWith(` ${name}`))), ...marked("+")];
}

/** Writes MINOR.json. Each entry is a string "SECTION GROUP NAME"; the file lists the names by section and group. */
function write(minor: string, entries: readonly string[]): void {
    const tables: Record<string, Record<string, string[]>> = {};
    for (const entry of [...new Set(entries)].sort()) {
        const [section = "", group = "", name = ""] = entry.split(" ");
        const lines = ((tables[section] ??= {})[group] ??= []);
        const last = lines.at(-1);
        lines.push(last !== undefined && last.length + name.length < 150 ? `${lines.pop() ?? ""} ${name}` : name);
    }
    writeFileSync(join(tablesFolder, `${minor}.json`), `${JSON.stringify(tables, undefined, 2)}\n`);
}
