import { createHash } from "node:crypto";
import { readFileSync, statSync } from "node:fs";
import { basename } from "node:path";
import { execaSync } from "execa";

const folder = "test/e2e/scenarios/dayTwo/";
/** replace.ts does not count as a scenario, because it only imports one that `npm run test:e2e` already runs. */
const alias = `${folder}replace.ts`;

export interface Scenario {
    readonly name: string;
    /** A hash of all source files that can affect the scenario. When the hash changes, the scenario must run again. */
    readonly tree: string;
    /** Identifies the test cluster. Several scenarios can share one cluster. */
    readonly cluster: string;
    /** The environment variables that make this run skip tests, such as `E2E_KILLS=0`; undefined for a full run. */
    readonly reducedBy?: string;
}

/** Lists the e2e scenarios in the current git checkout. Their source hashes include uncommitted changes. */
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
    return files
        .filter((file) => file.startsWith(folder) && file !== alias)
        .map((file) => {
            const [name, text] = [basename(file, ".ts"), readFileSync(file, "utf8")];
            const shared = /^import \{ cluster \} from "(.*)"/m.exec(text)?.[1];
            return { name, tree: common.copy().update(text).digest("hex").slice(0, 12), cluster: shared ?? name };
        });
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
