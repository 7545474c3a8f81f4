import { projectNameProblems } from "../../../config/projectName";
import { missingPlatformProblems } from "../../../config/unusedKeys";
import { backendProblem, checkpointFile, usesBuiltInBackend } from "../../stack/backend";
import { cacheFolder, readIfPresent } from "../../stack/files";
import { provideLoginKeys } from "../../stack/loginKeys";
import { projectSetting, type Stack } from "../../stack/stack";
import type { StackSummary } from "../../stack/summary";
import { costOf } from "../costs";
import { dockerProblems } from "../docker";
import type { Plan } from "../plan";
import { say } from "../progress";
import type { Source } from "../source";
import { needsLocalMachines, requireLocalSupport } from "../system";
import { folder } from "./computer";
import type { Finding } from "./finding";
import { localFindings } from "./local";
import { passphraseProblem } from "./passphrase";
import { nodeDisk } from "./room";
import { hasValue, readStackFile } from "./stackFile";

/** Checks the stack and this computer before anything is installed. Throws one error that lists every problem. */
export async function checkBeforeUp(stack: Stack, summary: StackSummary, source: Source, plan: Plan): Promise<void> {
    const text = readIfPresent(stack.file);
    const file = readStackFile(stack.name, text);
    const isLocal = needsLocalMachines(summary);
    if (isLocal || file.config?.platform === "local") {
        requireLocalSupport();
    }
    const hasState = !usesBuiltInBackend(stack) || checkpointFile(stack) !== undefined;
    const folders = [folder(cacheFolder(), costOf(plan.work).diskMegabytes), folder("/var/lib/docker", nodeDisk)];
    const findings = file.config?.platform === "local" ? await localFindings(file.config, hasState, folders) : [];
    const problems = [
        ...projectProblems(stack),
        ...plan.problems.map((problem) => `${source.mode}, ${source.reason}: ${problem}`),
        ...(isLocal && summary.running === undefined ? missingPlatformProblems(summary.values) : []),
        ...file.problems,
        ...textsOf(findings, true),
        ...(isLocal ? await dockerProblems(hasValue(text, "localSshPort")) : []),
    ];
    if (problems.length > 0) {
        throw new Error([`stack ${stack.name} cannot be started, and nothing was changed:`, ...problems].join("\n  "));
    }
    for (const note of textsOf(findings, false)) {
        say(`note: ${note}`);
    }
    if (file.config?.hostsAgent === true) {
        // Ask for a passphrase before the downloads, during which the user may walk away.
        provideLoginKeys();
    }
}

function projectProblems(stack: Stack): string[] {
    const name = String(projectSetting(stack, "name"));
    const isTerminal = process.stdin.isTTY && process.stdout.isTTY;
    return [backendProblem(stack), passphraseProblem(stack, isTerminal), ...projectNameProblems(name)].filter(
        (problem) => problem !== undefined,
    );
}

function textsOf(findings: readonly Finding[], areProblems: boolean): string[] {
    return findings.filter(({ isProblem }) => isProblem === areProblems).map(({ text }) => text);
}
