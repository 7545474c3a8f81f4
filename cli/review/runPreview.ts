import { reviewEnvironment } from "../../components/changes/announcement";
import { hasPolicies, policyFlags } from "../stack/policies";
import { capture } from "../stack/process";
import { pulumiArguments } from "../stack/pulumi";
import type { Stack } from "../stack/stack";
import { differences } from "./against";
import { readChecksumKey } from "./checksumKey";
import { type Preview, readPreview } from "./preview";
import { type Review, reviewOf } from "./review";
import { text } from "./text";

/** Runs `pulumi preview` with `flags`, such as `--target`, and summarizes the result by machine. */
export async function reviewStack(stack: Stack, flags: readonly string[] = []): Promise<Review> {
    return reviewOf(stack.name, await previewStack(stack, flags), stack.cluster);
}

/** Like `reviewStack`, with checksums that a later run can compare. */
export async function comparableReview(stack: Stack): Promise<Review> {
    const key = await readChecksumKey(stack);
    return reviewOf(stack.name, await previewStack(stack), stack.cluster, key);
}

/** Runs `pulumi preview`. The result contains secrets. */
export async function previewStack(
    stack: Stack,
    flags: readonly string[] = [],
    more: Readonly<Record<string, string>> = {},
): Promise<Preview> {
    const policies = await policyFlags(stack, flags);
    // The preview's JSON omits policy violations, so they are read from --event-log, which needs PULUMI_DEBUG_COMMANDS.
    const events = hasPolicies(stack) ? ["--event-log", "/dev/stdout", "--color", "never"] : [];
    const env = { ...reviewEnvironment, ...more, ...(events.length === 0 ? {} : { PULUMI_DEBUG_COMMANDS: "true" }) };
    // The plan contains plaintext secrets, so it is read from Pulumi's stdout and never written to disk.
    const preview = ["preview", ...flags, "--json", ...events, "--show-secrets", "--save-plan", "/dev/stdout"];
    const args = pulumiArguments(stack, [...preview, ...policies]);
    // Pulumi writes the plan to /dev/stdout. Linux cannot open that path if stdout is a socket, as it is under Node.js,
    // so `| cat` provides a real pipe. The pipe hides Pulumi's exit code, but the errors are in the JSON output.
    const { stdout } = await capture("sh", ["-c", 'pulumi "$@" | cat', "sh", ...args], { env, showsErrors: true });
    return readPreview(stdout);
}

/** Whether the current review (`now`) has no errors and matches the saved one (`reviewed`). If not, prints why. */
export function matchesReview(reviewed: Review, now: Review): boolean {
    const lines = differences(reviewed, now);
    if (lines.length === 0 && now.refused.length === 0) {
        return true;
    }
    const reason =
        lines.length === 0
            ? "the preview still fails with the errors listed in the saved review"
            : "the update differs from the saved review";
    process.stderr.write(
        [`${reason}, and nothing was done:`, ...lines, "", "what the update would do now:", "", text(now)].join("\n"),
    );
    return false;
}
