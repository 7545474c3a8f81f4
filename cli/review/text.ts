import { wholeCluster } from "../../config/effects";
import type { DocumentChange } from "./documents";
import { affectsAllMachines, type Happening } from "./happenings";
import { inCluster, namesInShort } from "./names";
import type { Review } from "./review";

/** The review as text for a terminal. */
export function text(review: Review): string {
    const parts = [
        summary(review),
        review.refused.map((line) => `  ${line}`).join("\n"),
        review.advice.map((line) => `advice: ${line}`).join("\n"),
        list(review),
        ...documents(review),
    ];
    return `${parts.filter((part) => part !== "").join("\n\n")}\n`;
}

/** The review's first line, which summarizes it. */
export function summary(review: Review): string {
    const { stack, cluster, refused, happens, steps } = review;
    const subject = cluster === undefined ? stack : `${stack}, cluster ${cluster}`;
    if (refused.length > 0) {
        return `${subject}: refused, nothing happens`;
    }
    if (steps.length === 0) {
        return `${subject}: nothing changes`;
    }
    const others = happens.filter(({ outsideClusters }) => outsideClusters).flatMap(({ nodes }) => nodes);
    const changed = [...changedMachines(review), ...counted(others.length, "other resource")];
    const final = happens.some(({ isFinal }) => isFinal) ? ", and part of the update cannot be undone" : "";
    return changed.length === 0
        ? `${subject}: nothing changes on any machine`
        : `${subject}: changes ${new Intl.ListFormat("en").format(changed)}${final}`;
}

/** For each cluster with changed machines, a phrase such as "3 machines of prod". */
function changedMachines({ happens, documents: changes }: Review): string[] {
    const inClusters = happens.filter(({ outsideClusters }) => !outsideClusters);
    const all = [...inClusters, ...changes.filter(({ document }) => document !== "manifest")];
    return [...new Set(all.map(({ cluster }) => cluster))].flatMap((cluster) => {
        const own = all.filter((each) => each.cluster === cluster);
        const machines = new Set(own.flatMap(({ nodes }) => nodes).filter((name) => name !== wholeCluster));
        const phrases = affectsAllMachines(own) ? ["all machines"] : counted(machines.size, "machine");
        return phrases.map((phrase) => (cluster === undefined ? phrase : `${phrase} of ${cluster}`));
    });
}

function counted(count: number, noun: string): string[] {
    return count === 0 ? [] : [`${count} ${noun}${count === 1 ? "" : "s"}`];
}

/** A change as one line: the machines, what happens to them, and the cause. */
export function sentence({ cluster, nodes, what, why, isFinal }: Happening): string {
    return `${inCluster(cluster, namesInShort(nodes))}: ${what}${why === "" ? "" : ` (${why})`}${isFinal ? " CANNOT BE UNDONE" : ""}`;
}

/** The detail lines of a change: the disruption that it causes, and the data that is lost. */
export function consequences({ noticed, dataLost }: Happening): string[] {
    return [...(noticed === "" ? [] : [noticed]), ...(dataLost === undefined ? [] : [`data lost: ${dataLost}`])];
}

/** The heading of a diff, such as "KubeletConfiguration of worker-1". */
export function title({ cluster, document, nodes }: DocumentChange): string {
    return inCluster(cluster, `${document} of ${namesInShort(nodes)}`);
}

function list({ happens }: Review): string {
    return happens
        .flatMap((each, index) => [
            `${index + 1}. ${sentence(each)}`,
            ...consequences(each).map((line) => `   ${line}`),
        ])
        .join("\n");
}

function documents({ documents: changes }: Review): string[] {
    return changes.map((change) => [title(change), ...change.diff].join("\n"));
}
