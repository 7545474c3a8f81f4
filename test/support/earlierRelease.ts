import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const project = join(__dirname, "../..");
/** The first and the last commit whose stacks have format 1 of the state. */
export const firstRelease = "1d98d4e";
export const previousRelease = "c4a79cb";
/** The last commit with format 2. */
export const secondFormatRelease = "81a92c3";
/** The last commit with format 3. */
export const thirdFormatRelease = "e53b132";
/** A commit with format 4 in which every script differs from today's. */
export const fourthFormatRelease = "09a46dd";
/** Version 0.2.0, with format 4. */
export const lastRelease = "f1643023";
/** The last commit with format 5. */
export const fifthFormatRelease = "8b12ed45";
/** The last commit with format 6. */
export const sixthFormatRelease = "037113c0";

/** Extracts a commit into a new folder. Skips the hook's suite if this clone lacks the commit. */
export function programOf(commit: string, hook: Mocha.Context): string {
    if (spawnSync("git", ["cat-file", "-e", commit], { cwd: project }).status !== 0) {
        console.warn(`    skipped, since this copy lacks commit ${commit}`);
        hook.skip();
    }
    const folder = mkdtempSync(join(tmpdir(), "earlier-release-"));
    const input = execFileSync("git", ["archive", commit], { cwd: project, maxBuffer: 1 << 28 });
    execFileSync("tar", ["--extract", "--directory", folder], { input });
    symlinkSync(join(project, "node_modules"), join(folder, "node_modules"));
    return folder;
}
