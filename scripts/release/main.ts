import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { RunError } from "@pulumi/pulumi";
import { throwAll } from "../../base/problems";
import { readCandidate } from "./candidate";
import { releaseNotes } from "./changelog";
import { publishCommands } from "./publishCommands";
import { releaseProblems } from "./releaseProblems";
import { buildTarball, installAndLoad, sourceFiles } from "./tarball";

const usage = `npm run release takes no arguments. It checks the version in package.json, writes the tarball and notes to dist/,
and prints the commands that publish them. See docs/contributing/releasing.md.`;

function main([argument]: readonly string[]): void {
    if (argument === "--help") {
        console.log(usage);
        return;
    }
    const folder = mkdtempSync(join(tmpdir(), "release-"));
    try {
        if (argument !== undefined) {
            throw new RunError(`unknown argument ${argument}; ${usage}`);
        }
        prepareRelease(folder);
    } catch (error) {
        console.error(error instanceof RunError ? error.message : error);
        process.exitCode = 1;
    } finally {
        rmSync(folder, { recursive: true });
    }
}

/** Builds and checks the release in the temporary `folder`. Only a release that passes is copied to dist/. */
function prepareRelease(folder: string): void {
    const candidate = readCandidate();
    const sources = sourceFiles(".");
    throwAll(`release ${candidate.version}`, releaseProblems(candidate, sources));
    const tarball = buildTarball(".", sources, folder);
    console.error(`installing ${tarball.filename} in an empty project`);
    installAndLoad(folder, tarball, candidate.name);

    const files = { tarball: `dist/${tarball.filename}`, notes: `dist/${basename(tarball.filename, ".tgz")}.md` };
    mkdirSync("dist", { recursive: true });
    copyFileSync(join(folder, tarball.filename), files.tarball);
    writeFileSync(files.notes, releaseNotes(candidate.changelog));
    console.log(`
  tarball  ${files.tarball} (${tarball.files.length} files, ${Math.ceil(tarball.size / 1000)} kB)
  notes    ${files.notes}

Nothing was tagged, pushed or published. To publish ${candidate.version}:

  ${publishCommands(candidate, files).join("\n  ")}`);
}

main(process.argv.slice(2));
