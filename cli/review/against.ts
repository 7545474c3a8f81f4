import { readFileSync } from "node:fs";
import { isObject } from "../../base/isObject";
import { byNumber, namesInShort } from "./names";
import { isUnkeyed } from "./plan";
import type { Review } from "./review";
import { consequences, sentence, title } from "./text";

/** Reads a review (a summary of a Pulumi preview) that `review --json` or `review --save` wrote. */
export function readReview(file: string, stack: string): Review {
    const review = parseFile(file);
    if (review === undefined) {
        throw new Error(`${file} is not a saved review; create one with "npm run review -- --save ${file}"`);
    }
    if (review.stack !== stack) {
        throw new Error(`${file} is a review of stack ${review.stack}, not of ${stack}`);
    }
    if (Object.values(review.checksums).some(isUnkeyed)) {
        throw new Error(
            `${file} was saved by pulumi-kubeadm 0.2.0 or older, whose checksums cannot be compared; review again with "npm run review -- --save ${file}"`,
        );
    }
    return review;
}

function parseFile(file: string): Review | undefined {
    const text = readFileSync(file, "utf8");
    try {
        // Reviews saved by older pulumi-kubeadm versions have no checksums.
        const review = { checksums: {}, ...(JSON.parse(text) as Partial<Review>) };
        const { stack, refused, happens, documents, steps, checksums } = review;
        const lists = [refused, happens, documents, steps];
        return typeof stack === "string" && lists.every(Array.isArray) && isObject(checksums)
            ? (review as Review)
            : undefined;
    } catch {
        return undefined;
    }
}

/**
 * Lists how the current review differs from a saved one. If both reviews display the same text, compares their Pulumi
 * operations and input checksums instead.
 */
export function differences(reviewed: Review, now: Review): string[] {
    const inText = changed(linesOf(reviewed), linesOf(now));
    return inText.length > 0 ? inText : [...changed(reviewed.steps, now.steps), ...changedChecksums(reviewed, now)];
}

function changed(before: readonly string[], after: readonly string[]): string[] {
    return [
        ...before.filter((line) => !after.includes(line)).map((line) => `- ${line}`),
        ...after.filter((line) => !before.includes(line)).map((line) => `+ ${line}`),
    ];
}

function linesOf({ refused, happens, documents }: Review): string[] {
    return [
        ...refused,
        ...happens.map((each) => [sentence(each), ...consequences(each)].join("; ")),
        ...documents.map((change) => [title(change), ...change.diff].join("\n    ")),
    ];
}

/** Detects resource inputs that changed after the review was saved, such as a secret. Names the affected machines. */
function changedChecksums(reviewed: Review, now: Review): string[] {
    const steps = Object.entries(now.checksums).filter(([name, sum]) => (reviewed.checksums[name] ?? sum) !== sum);
    // Two bookkeeping resources store the stack's revision number, so they change along with every other resource.
    // Report them only if nothing else differs.
    const others = steps.filter(([name]) => !/-state-(record|revision)$/.test(name));
    const machines = new Set(
        (others.length > 0 ? others : steps).map(([name]) => name.replace(/(?<=-\d+)-[a-z]+$/, "")),
    );
    return machines.size === 0
        ? []
        : [
              `~ ${namesInShort([...machines].sort(byNumber))}: same operations as in the saved review, but a secret or another input differs`,
          ];
}
