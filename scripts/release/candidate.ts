import { readFileSync } from "node:fs";
import { RunError } from "@pulumi/pulumi";
import { messageOf } from "../../config/values/readers";
import { pendingGroups, readResults } from "../scenarios/record";
import { readScenarios } from "../scenarios/scenarios";
import { run } from "./run";

/** The commit to be released, and the state of its repository. */
export interface Candidate {
    readonly name: string;
    readonly version: string;
    /** Whether package.json keeps the package from being published on npm. */
    readonly isPrivate: boolean;
    /** Maps each file that repeats the package version, such as package-lock.json, to the version in that file. */
    readonly otherVersions: Readonly<Record<string, string>>;
    readonly changelog: string;
    readonly today: string;
    readonly commit: string;
    /** Files with uncommitted changes. */
    readonly changed: readonly string[];
    /** The commit that this version's tag points to, if the tag exists. */
    readonly taggedCommit: string | undefined;
    /** The git tags on the commit to be released and on its ancestors. */
    readonly earlierTags: readonly string[];
    /** The remote `origin`, or else the first remote. */
    readonly remote: { readonly name: string; readonly url: string } | undefined;
    readonly tracked: readonly string[];
    /** The paths listed in the `main`, `types` and `files` fields of package.json. `!FOLDER` excludes a folder. */
    readonly promised: readonly string[];
    /** The groups of e2e scenarios that have not passed with the current source files. */
    readonly untested: readonly string[];
}

interface Manifest {
    readonly name: string;
    readonly version: string;
    readonly private?: boolean;
    readonly main: string;
    readonly types: string;
    readonly files: readonly string[];
    readonly dependencies?: Readonly<Record<string, string>>;
}

const template = "examples/cluster/package.json";

/** Collects the version, changelog and git status of the commit to be released. Contacts no remote. */
export function readCandidate(): Candidate {
    const [commit = ""] = git("rev-parse", "HEAD");
    const { name, version, private: isPrivate = false, main, types, files } = manifestOf("package.json");
    const others = ["package-lock.json", "plugin/package.json"];
    return {
        name,
        version,
        isPrivate,
        otherVersions: {
            ...Object.fromEntries(others.map((file) => [file, manifestOf(file).version])),
            [`${template}, dependency ${name}`]: versionInTemplate(name),
        },
        changelog: read("CHANGELOG.md", String),
        today: new Date().toISOString().slice(0, 10),
        commit,
        changed: git("status", "--porcelain", "--untracked-files=normal").map((line) => line.slice(3)),
        taggedCommit: git("rev-list", "--max-count=1", "--ignore-missing", `refs/tags/v${version}`)[0],
        earlierTags: git("tag", "--no-column", "--merged", "HEAD"),
        remote: remote(),
        tracked: git("ls-files"),
        promised: [main, types, ...files],
        untested: pendingGroups(readScenarios(), readResults()),
    };
}

/** The version of this package that examples/cluster depends on. "file:NAME-1.2.3.tgz" counts as 1.2.3. */
function versionInTemplate(name: string): string {
    const dependency = manifestOf(template).dependencies?.[name] ?? "missing";
    return dependency.replace(`file:${name}-`, "").replace(/\.tgz$/, "");
}

function remote(): Candidate["remote"] {
    const names = git("remote");
    const name = names.includes("origin") ? "origin" : names[0];
    return name === undefined ? undefined : { name, url: git("remote", "get-url", "--push", name).join() };
}

function manifestOf(file: string): Manifest {
    return read(file, (text) => JSON.parse(text) as Manifest);
}

function read<T>(file: string, parse: (text: string) => T): T {
    try {
        return parse(readFileSync(file, "utf8"));
    } catch (error) {
        throw new RunError(`${file} cannot be read: ${messageOf(error)}`);
    }
}

function git(...args: string[]): string[] {
    const failure = "a release needs a git clone, and git cannot read this folder";
    return run(["git", "-c", "core.quotePath=false", ...args], { failure })
        .split("\n")
        .filter(Boolean);
}
