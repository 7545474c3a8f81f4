import { appendFileSync, cpSync, mkdtempSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isPart, scriptNames, scriptPath } from "./programScripts";

const project = join(__dirname, "../..");
const programFiles = "base cli components config scripts index.ts main.js package.json Pulumi.yaml tsconfig.json";

export const newWords = "a reworded message";

/** Copies the program into a new folder, and adds `newWords` to the prelude and to every script. */
export function rewordedProgram(): string {
    const folder = mkdtempSync(join(tmpdir(), "next-release-"));
    for (const name of programFiles.split(" ")) {
        cpSync(join(project, name), join(folder, name), { recursive: true });
    }
    symlinkSync(join(project, "node_modules"), join(folder, "node_modules"));
    for (const file of scriptNames().filter((name) => name === "prelude.sh" || !isPart(name))) {
        appendFileSync(join(folder, scriptPath(file)), `: "${newWords}"\n`);
    }
    return folder;
}
