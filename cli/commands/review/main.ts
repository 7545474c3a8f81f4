import { writeFileSync } from "node:fs";
import { readReview } from "../../review/against";
import { postToGitLab } from "../../review/gitlab";
import { markdown } from "../../review/markdown";
import { comparableReview, matchesReview, reviewStack } from "../../review/runPreview";
import { text } from "../../review/text";
import { openStack } from "../../setup/openStack";
import { inProjectTerms, type Stack } from "../../stack/stack";

export interface ReviewOptions {
    readonly json?: true;
    readonly markdown?: true;
    readonly gitlab?: true;
    readonly against?: string;
    readonly save?: string;
}

/** Prints what the next `pulumi up` would do to each machine, and returns the exit code. */
export async function review(stack: Stack, options: ReviewOptions): Promise<number> {
    const reviewed = options.against === undefined ? undefined : readReview(options.against, stack.name);
    await openStack(stack);
    const needsChecksums = (options.json ?? options.save ?? reviewed) !== undefined;
    const current = await (needsChecksums ? comparableReview(stack) : reviewStack(stack));
    const json = `${JSON.stringify(current, undefined, 2)}\n`;
    if (options.save !== undefined) {
        writeFileSync(options.save, json);
    }
    if (reviewed !== undefined) {
        return matchesReview(reviewed, current) ? 0 : 1;
    }
    const format = (options.markdown ?? options.gitlab) ? markdown : text;
    const output = options.json ? json : inProjectTerms(stack, format(current));
    process.stdout.write(output);
    if (options.gitlab) {
        await postToGitLab(output);
    }
    return current.refused.length === 0 ? 0 : 1;
}
