import { checkBeforeUp } from "../../setup/checks/main";
import { announcePlan, planWork } from "../../setup/plan";
import { preparePlatform } from "../../setup/platform";
import { say, withProgress } from "../../setup/progress";
import { announceSource, chooseSource } from "../../setup/source";
import type { SourceOptions } from "../../setup/sourceOptions";
import { useToolchain } from "../../setup/toolchain";
import { useBackend, usesBuiltInBackend } from "../../stack/backend";
import { shouldAsk } from "../../stack/confirm";
import { ensureStack, hasStack, readEnvironment, requireStackFile } from "../../stack/ensureStack";
import { checkMerge } from "../../stack/kubeconfig/merge";
import { readSummary, refuseMissingState } from "../../stack/missingState";
import { hasPolicies, policyFlags } from "../../stack/policies";
import { pulumiOutput, runPulumi } from "../../stack/pulumi";
import { recoverFromKill } from "../../stack/recover";
import { hasUnreadEnvironment } from "../../stack/settings";
import { requireProgram, type Stack } from "../../stack/stack";
import type { StackSummary } from "../../stack/summary";
import { confirmUpdate, readReviewed, requireReviewedUpdate } from "./approval";
import { confirmNewStack, refuseUnrecordedContainers, warnOfStateInCheckout } from "./guards";
import { showResult } from "./result";

export interface UpOptions extends SourceOptions {
    readonly yes?: true;
    readonly dryRun?: true;
    readonly mergeKubeconfig?: true;
    readonly reviewed?: string;
}

/** Installs whatever this computer lacks, then creates or updates the cluster. `args` are passed to `pulumi up`. */
export async function up(stack: Stack, options: UpOptions, args: readonly string[]): Promise<number> {
    requireProgram(stack, "up");
    requireStackFile(stack);
    if (options.dryRun) {
        throw new Error("npm start has no --dry-run; to preview the update, run npm run review");
    }
    if (options.mergeKubeconfig) {
        checkMerge();
    }
    const flags = args.filter((flag) => flag !== "--yes=true");
    const hasYesFlag = options.yes === true || flags.length < args.length;
    const reviewed = options.reviewed === undefined ? undefined : readReviewed(options.reviewed, stack, flags);

    const { summary, isFirstRun } = await prepare(stack, options, hasYesFlag);
    await recoverFromKill(stack);
    if (reviewed !== undefined) {
        await requireReviewedUpdate(stack, reviewed);
    }
    if (shouldAsk(summary, hasYesFlag)) {
        await confirmUpdate(stack, flags);
    }
    if (isFirstRun && !isAdopted(summary)) {
        say("This computer is ready. Pulumi now creates the cluster, which takes about 2 min:");
    }
    // Preview only to catch policy violations, which would otherwise stop the update halfway.
    // With --reviewed, a preview has already run.
    const preview = reviewed === undefined && hasPolicies(stack) ? [] : ["--skip-preview"];
    const policies = await policyFlags(stack, flags);
    await runPulumi(stack, [
        "up",
        "--yes",
        ...preview,
        "--suppress-outputs",
        "--suppress-progress",
        ...flags,
        ...policies,
    ]);
    await showResult(stack, options.mergeKubeconfig === true);
    return 0;
}

function isAdopted({ values }: StackSummary): boolean {
    return values["adoption"] !== undefined;
}

/** Runs the preflight checks, installs missing tools on this computer, and creates the Pulumi stack if needed. */
async function prepare(
    stack: Stack,
    options: UpOptions,
    hasYesFlag: boolean,
): Promise<{ summary: StackSummary; isFirstRun: boolean }> {
    refuseMissingState(stack);
    const open = async (known: StackSummary, isNew: boolean): Promise<void> => {
        if (isNew && !isAdopted(known)) {
            await confirmNewStack(stack, shouldAsk(known, hasYesFlag));
        }
        await ensureStack(stack, options.reviewed === undefined ? "create" : "find");
    };
    // An ESC environment may set the platform, which decides what to install. Only an existing stack can read it.
    if (hasUnreadEnvironment(stack) && !usesBuiltInBackend(stack)) {
        const ofFile = readSummary(stack);
        await useToolchain(await chooseSource(ofFile, options.source));
        useBackend(stack);
        await open(ofFile, !(await hasStack(stack)));
        await readEnvironment(stack);
    }
    let summary = readSummary(stack);
    const source = await chooseSource(summary, options.source);
    const plan = await planWork(source, summary);
    await checkBeforeUp(stack, summary, source, plan);
    announceSource(source, summary);
    announcePlan(plan);
    const isFirstRun = plan.work.length > 0;
    const isNewInUserBackend = await withProgress(isFirstRun ? [...plan.work, "cluster"] : [], async () => {
        await useToolchain(source);
        useBackend(stack);
        const isNew = !usesBuiltInBackend(stack) && !(await hasStack(stack));
        if (!usesBuiltInBackend(stack) && !isNew) {
            summary = readSummary(stack, await pulumiOutput(stack, ["stack", "export"]));
        }
        await refuseUnrecordedContainers(stack, summary);
        warnOfStateInCheckout(stack, summary);
        await preparePlatform(source, summary);
        return isNew;
    });
    await open(summary, isNewInUserBackend);
    return { summary, isFirstRun };
}
