import { compare } from "semver";
import type { Candidate } from "./candidate";
import { changelogProblems } from "./changelog";
import { isVersion } from "./version";

/** Must stay out of the tarball: tests, contributors' pages, earlier builds, and files that may hold secrets. */
const notForUsers =
    /^(test|docs\/contributing|dist)\/|(^|\/)(node_modules|\.state)\/|(^|\/)Pulumi\..+\.yaml$|\.test\.ts$/;
const pathsShown = 5;

/** Lists the problems that block a release. `packed` lists the source files that go into the tarball. */
export function releaseProblems(candidate: Candidate, packed: readonly string[]): string[] {
    return [
        ...versionProblems(candidate),
        ...problemFor(
            candidate.changed,
            (paths) => `working tree: changed files: ${paths}; commit or discard the changes`,
        ),
        ...contentProblems(candidate, packed),
        ...problemFor(
            candidate.untested,
            (names) =>
                `scenarios: these groups have not yet passed on the current code: ${names}; run npm run test:day2 -- --all`,
        ),
    ];
}

function versionProblems(candidate: Candidate): string[] {
    const { version, otherVersions, changelog } = candidate;
    if (!isVersion(version)) {
        return [`package.json: "${version}" is not a valid release version; use the form 1.2.3 or 1.2.3-rc.1`];
    }
    return [
        ...Object.entries(otherVersions)
            .filter(([, other]) => other !== version)
            .map(([file, other]) => `${file}: its version is ${other}; make it ${version}, as in package.json`),
        ...changelogProblems(changelog, candidate).map((problem) => `CHANGELOG.md: ${problem}`),
        ...tagProblems(candidate),
    ];
}

function tagProblems({ version, commit, taggedCommit = commit, earlierTags }: Candidate): string[] {
    if (taggedCommit !== commit) {
        return [`tag: v${version} already points to commit ${taggedCommit.slice(0, 7)}; choose a higher version`];
    }
    const released = earlierTags.filter((tag) => tag.startsWith("v")).map((tag) => tag.slice(1));
    const newest = released.filter(isVersion).sort(compare).at(-1) ?? version;
    return compare(newest, version) > 0 ? [`tag: this branch has v${newest} already; choose a higher version`] : [];
}

function contentProblems({ tracked, promised }: Candidate, packed: readonly string[]): string[] {
    const excluded = promised.filter((path) => path.startsWith("!"));
    const needed = new Set(
        ["README.md", "LICENSE", ...promised.filter((path) => !excluded.includes(path))].flatMap((path) => {
            const inside = tracked.filter((file) => file.startsWith(`${path}/`));
            return inside.length > 0 ? inside : [path];
        }),
    );
    const missing = [...needed].filter(
        (file) => !packed.includes(file) && !excluded.some((path) => file.startsWith(`${path.slice(1)}/`)),
    );
    const needless = packed.filter((file) => notForUsers.test(file));
    // Look for untracked files in the tarball: npm can pack git-ignored files, which `git status` does not show.
    const untracked = packed.filter((file) => !tracked.includes(file) && !needless.includes(file));
    return [
        ...problemFor(missing, (paths) => `tarball: missing ${paths}; check "files" in package.json`),
        ...problemFor(needless, (paths) => `tarball: must not contain ${paths}; check "files" in package.json`),
        ...problemFor(untracked, (paths) => `tarball: includes files not in git: ${paths}; commit or remove them`),
    ];
}

/** Builds a single error message that names the paths. Returns [] if `paths` is empty. */
function problemFor(paths: readonly string[], problem: (list: string) => string): string[] {
    const more = paths.length > pathsShown ? ` and ${paths.length - pathsShown} more` : "";
    return paths.length === 0 ? [] : [problem(paths.slice(0, pathsShown).join(", ") + more)];
}
