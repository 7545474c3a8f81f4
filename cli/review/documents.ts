import * as pulumi from "@pulumi/pulumi";
import { structuredPatch } from "diff";
import { stringify } from "yaml";
import { fromLines } from "../../base/sharedDocuments";
import { type Description, descriptions } from "./descriptions";
import { byFirstNode, byNumber } from "./names";
import type { ClusterSteps } from "./nodes";

/** The diff of one configuration document, such as KubeletConfiguration, and the machines that get this diff. */
export interface DocumentChange {
    /** The name of the KubeadmCluster; present only in a stack that has several. */
    readonly cluster?: string;
    readonly document: string;
    readonly nodes: readonly string[];
    /** Lines of a unified diff, without its header. */
    readonly diff: readonly string[];
}

/** Number of context lines around a change. */
const context = 2;

/** Pulumi resource inputs that are not configuration documents, so the review shows no diff for them. */
const notDocuments = ["address", "role", "maxUnavailable"];

/**
 * Diffs the configuration (such as KubeletConfiguration) of existing nodes, etcd members and load balancers. Machines
 * with identical changes share one diff.
 */
export function documentChanges(cluster: ClusterSteps): DocumentChange[] {
    const changes = descriptions(cluster)
        .sort((one, other) => byNumber(one.name, other.name))
        .flatMap(changesOf);
    const groups = new Map<string, Change[]>();
    for (const change of changes) {
        const key = JSON.stringify([change.document, change.lines.filter(isChange)]);
        groups.set(key, [...(groups.get(key) ?? []), change]);
    }
    const merged = [...groups.values()].map((group) => ({
        document: group[0]?.document ?? "",
        nodes: group.map(({ node }) => node).sort(byNumber),
        diff: commonDiff(group.map(({ lines }) => lines)),
    }));
    return merged.sort(byFirstNode);
}

interface Change {
    readonly node: string;
    readonly document: string;
    readonly lines: readonly string[];
}

function changesOf({ name, before, after }: Description): Change[] {
    // Show no diff for an addon that is installed or removed, since it would be the whole manifest.
    if (before["manifest"] === "" || after["manifest"] === "") {
        return [];
    }
    const keys = Object.keys({ ...before, ...after }).filter((key) => !notDocuments.includes(key));
    return keys.sort().flatMap((key) => {
        // Some values are unknown during a preview, such as those that contain the IP of a machine being replaced.
        const isUnknown = after[key] === pulumi.runtime.unknownValue;
        const lines = isUnknown
            ? ["  (the new content is known only during the update)"]
            : diffOf(textOf(before[key]), textOf(after[key]));
        return lines.length === 0 ? [] : [{ node: name, document: titleOf(key), lines }];
    });
}

/**
 * Returns the heading for the diff of a resource input. A name that ends in "Configuration" is capitalized to match the
 * document's `kind`, as in ClusterConfiguration.
 */
function titleOf(key: string): string {
    return key.endsWith("Configuration") ? key.charAt(0).toUpperCase() + key.slice(1) : key;
}

function textOf(value: unknown): string {
    const isEmpty =
        value === undefined || (typeof value === "object" && value !== null && Object.keys(value).length === 0);
    return isEmpty ? "" : typeof value === "string" ? fromLines(value) : stringify(value);
}

function diffOf(before: string, after: string): string[] {
    const { hunks } = structuredPatch("", "", withFinalNewline(before), withFinalNewline(after), "", "", { context });
    return hunks.flatMap(({ lines }, index) => [...(index === 0 ? [] : ["  …"]), ...lines]);
}

/** Adds a missing final newline, which the diff would otherwise report as a change. */
function withFinalNewline(text: string): string {
    return text === "" || text.endsWith("\n") ? text : `${text}\n`;
}

function isChange(line: string): boolean {
    return line.startsWith("+") || line.startsWith("-");
}

/** Merges the diffs of machines that have the same changes. Keeps only the context lines that all diffs share. */
function commonDiff([first = [], ...others]: readonly (readonly string[])[]): string[] {
    return first.filter((line) => isChange(line) || others.every((lines) => lines.includes(line)));
}
