import { createHash } from "node:crypto";
import { lstatSync, readdirSync } from "node:fs";
import type { FakeNode } from "../support/fakeNode";
import { type Case, cases, runCase } from "./cases";
import type { Files, Snapshot } from "./snapshot";

/** Files that do not last, logs, and the folders in which stubs keep their state. */
const ignored = /^\/(proc|sys|run|var\/log|opt\/cluster|opt\/etcd)\//;

/** Runs all cases of a script, and returns what they wrote. */
export function observe(name: string): Snapshot {
    const own = cases.filter(({ script }) => script.name === name);
    return {
        revision: own[0]?.script.revision ?? 0,
        cases: Object.fromEntries(own.map((each) => [each.title, writtenBy(each)])),
    };
}

/** The names of the scripts that have cases. */
export function observedScripts(): string[] {
    return [...new Set(cases.map(({ script }) => script.name))].sort();
}

function writtenBy(each: Case): Files {
    const umask = process.umask(0o022);
    try {
        const [node, values] = each.arrange();
        const before = filesOf(node);
        runCase(each, node, values);
        const after = filesOf(node);
        const paths = Object.keys({ ...before, ...after }).filter((path) => before[path] !== after[path]);
        return Object.fromEntries(paths.sort().map((path) => [path, after[path] ?? "removed"]));
    } finally {
        process.umask(umask);
    }
}

function filesOf(node: FakeNode): Files {
    const paths = readdirSync(node.path(""), { recursive: true, encoding: "utf8" }).map((path) => `/${path}`);
    const described = paths.filter((path) => !ignored.test(path)).map((path) => [path, describe(node, path)] as const);
    return Object.fromEntries(described.filter(([, description]) => description !== "755 folder"));
}

function describe(node: FakeNode, path: string): string {
    const stats = lstatSync(node.path(path));
    if (stats.isSymbolicLink()) {
        return `link to ${node.linkOf(path).replace(node.path(""), "")}`;
    }
    if (stats.isDirectory()) {
        return `${node.mode(path)} folder`;
    }
    // The checksums that scripts record are of files that contain the fake machine's temporary root.
    const text = node
        .read(path)
        .replaceAll(node.path(""), "")
        .replaceAll(/^[0-9a-f]{64}(?= {2}\/)/gm, "");
    return `${node.mode(path)} ${createHash("sha256").update(text).digest("hex").slice(0, 16)}`;
}
