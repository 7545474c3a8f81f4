import { readFileSync } from "node:fs";
import { join } from "node:path";
import { scriptPath } from "../support/programScripts";

/** The mode and a hash of the content, by path. */
export type Files = Readonly<Record<string, string>>;

/** The files that one revision of a script writes, by the title of the case. */
export interface Snapshot {
    readonly revision: number;
    readonly cases: Readonly<Record<string, Files>>;
}

export const recordCommand = "npx tsx test/writtenFiles/record.ts";
export const snapshotsFile = join(__dirname, "snapshots.json");

/** The committed snapshots, by script name. */
export function readSnapshots(): Readonly<Record<string, Snapshot>> {
    return JSON.parse(readFileSync(snapshotsFile, "utf8")) as Record<string, Snapshot>;
}

/** Why `seen` must not replace `recorded`, or undefined if it may. A new case needs no new revision. */
export function conflict(name: string, recorded: Snapshot | undefined, seen: Snapshot): string | undefined {
    if (recorded === undefined || seen.revision > recorded.revision) {
        return undefined;
    }
    const file = scriptPath(`${name}.sh`);
    if (seen.revision < recorded.revision) {
        return `${file} has revision ${seen.revision}, but ${recorded.revision} is recorded; a revision only rises`;
    }
    const changed = Object.entries(seen.cases).flatMap(([title, files]) => {
        const earlier = recorded.cases[title] ?? files;
        return Object.keys({ ...earlier, ...files }).filter((path) => earlier[path] !== files[path]);
    });
    if (changed.length === 0) {
        return undefined;
    }
    return [
        `${name}.sh writes these files differently, and existing machines would not get the change:`,
        ...[...new Set(changed)].map((path) => `  ${path}`),
        `Put the line "# Revision: ${seen.revision + 1}" into ${file}, then run \`${recordCommand}\`.`,
    ].join("\n");
}
