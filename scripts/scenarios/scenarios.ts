import { createHash } from "node:crypto";
import { readFileSync, statSync } from "node:fs";
import { execaSync } from "execa";
import { groups, scenarioFolder, scenarioNames } from "./groups";

export interface Scenario {
    readonly name: string;
    readonly group: string;
    /** A hash of all source files that can affect the scenario. When the hash changes, the scenario must run again. */
    readonly tree: string;
    /** The environment variables that make this run skip tests, such as `E2E_KILLS=0`; undefined for a full run. */
    readonly reducedBy?: string;
}

/** Lists the scenarios of all groups in the current git checkout. Their source hashes include uncommitted changes. */
export function readScenarios(): Scenario[] {
    const { stdout } = execaSync("git", ["ls-files", "-z", "--cached", "--others", "--exclude-standard"]);
    const files = stdout
        .split("\0")
        .filter((file) => statSync(file, { throwIfNoEntry: false })?.isFile())
        .sort();
    const common = createHash("sha256");
    for (const file of files.filter(affectsAllScenarios)) {
        common.update(`\0${file}\0`).update(readFileSync(file));
    }
    const treeOf = (name: string): string =>
        common
            .copy()
            .update(readFileSync(`${scenarioFolder}/${name}.ts`))
            .digest("hex")
            .slice(0, 12);
    const existing = scenarioNames();
    return Object.entries(groups).flatMap(([group, sequences]) =>
        sequences
            .flat()
            .filter((name) => existing.includes(name))
            .map((name) => ({ name, group, tree: treeOf(name) })),
    );
}

/**
 * Whether a change to this file can affect every e2e scenario. False for docs, CI files, scripts/release,
 * scripts/scenarios, and everything in test/ except the helpers in support/ folders.
 */
export function affectsAllScenarios(file: string): boolean {
    return file.startsWith("test/")
        ? file.includes("/support/") && !file.endsWith(".test.ts")
        : !/^(docs|\.ci|scripts\/(release|scenarios))\/|\.md$/.test(file);
}
