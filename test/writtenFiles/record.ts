import { writeFileSync } from "node:fs";
import { observe, observedScripts } from "./observe";
import { conflict, readSnapshots, snapshotsFile } from "./snapshot";

/** Records the files that each script writes. Records nothing if a script's files changed but its revision did not. */
const recorded = readSnapshots();
const seen = observedScripts().map((name) => [name, observe(name)] as const);
const conflicts = seen.flatMap(([name, snapshot]) => conflict(name, recorded[name], snapshot) ?? []);

if (conflicts.length > 0) {
    console.error(conflicts.join("\n\n"));
    process.exitCode = 1;
} else {
    writeFileSync(snapshotsFile, `${JSON.stringify(Object.fromEntries(seen), undefined, 4)}\n`);
}
