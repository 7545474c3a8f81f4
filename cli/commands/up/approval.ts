import { existsSync } from "node:fs";
import { unprotects } from "../../../components/changes/removalEffects";
import { readReview } from "../../review/against";
import type { Review } from "../../review/review";
import { comparableReview, matchesReview, reviewStack } from "../../review/runPreview";
import { text } from "../../review/text";
import { ReportedError } from "../../stack/command";
import { isConfirmed } from "../../stack/confirm";
import type { Stack } from "../../stack/stack";

/** Flags of `pulumi up` that `pulumi preview` does not accept, or that would change the preview's output format. */
const updateOnlyValues = ["--plan", "--secrets-provider", "--output"];
const updateOnlySwitches = ["-f", "--skip-preview", "--continue-on-error", "--strict", "--diff"];

/** Reads the saved review that `--reviewed` names. Throws if it is missing, or if Pulumi flags are given as well. */
export function readReviewed(file: string, stack: Stack, [flag]: readonly string[]): Review {
    if (!existsSync(file)) {
        throw new Error(`--reviewed: ${file || '""'} cannot be read; create it with npm run review -- --save FILE`);
    }
    if (flag !== undefined) {
        throw new Error(`${flag} cannot be combined with --reviewed: it could alter the reviewed update`);
    }
    return readReview(file, stack.name);
}

/** Throws if the update would do anything other than what was reviewed. */
export async function requireReviewedUpdate(stack: Stack, reviewed: Review): Promise<void> {
    if (!matchesReview(reviewed, await comparableReview(stack))) {
        throw new ReportedError(1);
    }
    console.error("The planned changes match the saved review.");
}

/**
 * Shows the planned changes, and asks for confirmation if they endanger data. Throws if the preview fails or the user
 * does not confirm.
 */
export async function confirmUpdate(stack: Stack, flags: readonly string[]): Promise<void> {
    console.error(`Previewing the update of stack ${stack.name}.`);
    const review = await reviewStack(stack, previewFlags(flags)).catch((error: unknown) => {
        console.error(error instanceof Error ? error.message : error);
        throw new Error(
            "the update could not be previewed, so nothing was changed; to update without a preview or confirmation, run npm start -- --yes",
        );
    });
    process.stderr.write(text(review));
    if (review.refused.length > 0) {
        throw new ReportedError(1);
    }
    const reason = reasonToAsk(review);
    if (reason !== undefined && !(await isConfirmed(`${reason} Type yes to apply the update:`, "yes"))) {
        throw new Error("not confirmed, so nothing was changed");
    }
}

/** Why an update needs the user's consent; undefined if it needs none. */
export function reasonToAsk({ stack, happens }: Review): string | undefined {
    if (happens.some(({ isFinal }) => isFinal)) {
        return `Some of these changes to stack ${stack} cannot be undone.`;
    }
    return happens.some(({ what }) => what === unprotects)
        ? `This turns off the protection of stack ${stack}.`
        : undefined;
}

/** The flags of `pulumi up` that must also be passed to its preview. */
export function previewFlags(flags: readonly string[]): string[] {
    return flags.filter((flag, index) => {
        const [name = ""] = flag.split("=");
        return (
            ![...updateOnlyValues, ...updateOnlySwitches].includes(name) &&
            !updateOnlyValues.includes(flags[index - 1] ?? "")
        );
    });
}
