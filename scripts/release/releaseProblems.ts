import type { Candidate } from "./candidate";
import { changelogProblems } from "./changelog";
import { byAge, isVersion } from "./version";

/** Tests, documents, builds, and what may hold the secrets of a stack. */
const notForUsers =
    /^(test|docs|examples|offline|dist)\/|(^|\/)(node_modules|\.state)\/|(^|\/)Pulumi\..+\.yaml$|\.test\.ts$/;
const pathsShown = 5;

/** All that keeps a commit from being released, given the files of its tarball. */
export function releaseProblems(candidate: Candidate, packed: readonly string[]): string[] {
    return [
        ...versionProblems(candidate),
        ...about(candidate.changed, (paths) => `working tree: not committed: ${paths}; commit or remove that`),
        ...contentProblems(candidate, packed),
    ];
}

function versionProblems(candidate: Candidate): string[] {
    const { version, otherVersions, changelog } = candidate;
    if (!isVersion(version)) {
        return [`package.json: "${version}" is not the version of a release; for example 1.2.3 or 1.2.3-rc.1`];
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
        return [`tag: v${version} is on another commit, ${taggedCommit.slice(0, 7)}; raise the version`];
    }
    const released = earlierTags.filter((tag) => tag.startsWith("v")).map((tag) => tag.slice(1));
    const newest = released.filter(isVersion).sort(byAge).at(-1) ?? version;
    return byAge(newest, version) > 0 ? [`tag: this branch has v${newest} already; choose a version above it`] : [];
}

function contentProblems({ tracked, promised }: Candidate, packed: readonly string[]): string[] {
    const needed = new Set(
        ["README.md", "LICENSE", ...promised].flatMap((path) => {
            const inside = tracked.filter((file) => file.startsWith(`${path}/`));
            return inside.length > 0 ? inside : [path];
        }),
    );
    const missing = [...needed].filter((file) => !packed.includes(file));
    const needless = packed.filter((file) => notForUsers.test(file));
    // npm also packs what git ignores, so a clean tree does not rule these out.
    const untracked = packed.filter((file) => !tracked.includes(file) && !needless.includes(file));
    return [
        ...about(missing, (paths) => `tarball: it lacks ${paths}; look at "files" of package.json`),
        ...about(needless, (paths) => `tarball: no program needs ${paths}; look at "files" of package.json`),
        ...about(untracked, (paths) => `tarball: it has ${paths}, which git has not; commit or remove that`),
    ];
}

/** One problem for all paths, or none for none. */
function about(paths: readonly string[], problem: (list: string) => string): string[] {
    const more = paths.length > pathsShown ? ` and ${paths.length - pathsShown} more` : "";
    return paths.length === 0 ? [] : [problem(paths.slice(0, pathsShown).join(", ") + more)];
}
