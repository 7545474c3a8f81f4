import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { junitOf } from "./report";
import { partsLeft, type Result } from "./specs";

export interface PartsArgs {
    /** The folder in which results are saved after each batch of specs, so that a later run can resume. */
    readonly folder: string;
    readonly specs: readonly Result[];
    readonly run: (part: readonly Result[], title: string) => Promise<Result[]>;
    /** When this signal aborts, no further batch of specs starts. */
    readonly signal: AbortSignal;
}

/** Runs the specs that have not passed yet. Returns all results, those of earlier runs first. */
export async function runParts({ folder, specs, run, signal }: PartsArgs): Promise<Result[]> {
    const file = join(folder, "results.json");
    const results = existsSync(file) ? (JSON.parse(readFileSync(file, "utf8")) as Result[]) : [];
    const parts = partsLeft(specs, results);
    for (const [index, part] of parts.entries()) {
        if (signal.aborted) {
            break;
        }
        results.push(...(await run(part, `part ${index + 1} of ${parts.length}`)));
        writeFileSync(`${file}.new`, JSON.stringify(results, undefined, 1));
        renameSync(`${file}.new`, file);
    }
    writeFileSync(join(folder, "junit_01.xml"), junitOf(specs, results));
    return results;
}
