import { exitCodes, type Finding, findingsText, healthOf } from "../../health/finding";
import type { Fix } from "../../health/fix";
import { describeFix, planRepair } from "./plan";

export interface Repairable {
    check(): Promise<readonly Finding[]>;
    /** Asks the user for confirmation. If it returns false, the repair stops without changing anything. */
    confirm(): Promise<boolean>;
    /** Returns whether all fixes succeeded. */
    apply(fixes: readonly Fix[]): Promise<boolean>;
    pause(): Promise<void>;
    say(text: string): void;
}

/** A repair may take several rounds. For example, addons can be checked only once the API server is back up. */
const mostRounds = 4;
/** The maximum number of health checks while waiting for the cluster to recover after a round of fixes. */
const mostChecks = 30;

/** Repairs the cluster, and returns the exit code. */
export async function repairLoop(cluster: Repairable): Promise<number> {
    const attempted: Finding[] = [];
    let findings = await cluster.check();
    let succeeded = true;
    for (let round = 0; round < mostRounds && planRepair(findings, attempted).length > 0; round += 1) {
        const fixes = planRepair(findings, attempted);
        const plan = ["THE REPAIR WILL", ...fixes.map((fix) => `  ${describeFix(fix)}`)].join("\n");
        cluster.say(`${findingsText(findings)}\n\n${plan}\n`);
        if (!(await cluster.confirm())) {
            return exitCodes.wrong;
        }
        attempted.push(...findings);
        const isApplied = await cluster.apply(fixes);
        succeeded &&= isApplied;
        findings = await awaitRecovery(cluster, attempted, isApplied ? mostChecks : 1);
    }
    const health = healthOf(findings);
    const start =
        attempted.length === 0 ? "Nothing was changed." : succeeded ? "The repair is done." : "A repair failed.";
    const end = health === "healthy" ? "The cluster is healthy." : "The problems above need your action.";
    cluster.say(`${findingsText(findings)}\n\n${start} ${end}`.trim());
    return Math.max(exitCodes[health], succeeded ? 0 : exitCodes.wrong);
}

/** Polls until the cluster is healthy, at most `checks` times, and returns the latest findings. */
async function awaitRecovery(
    cluster: Repairable,
    attempted: readonly Finding[],
    checks: number,
): Promise<readonly Finding[]> {
    let previous = "";
    for (let check = 1; ; check += 1) {
        const findings = await cluster.check();
        const plan = planRepair(findings, attempted).map(describeFix).join();
        // Waiting will not help if further fixes are needed. Confirm that with a second poll, because a problem may be
        // temporary.
        if (healthOf(findings) === "healthy" || check >= checks || (plan !== "" && plan === previous)) {
            return findings;
        }
        if (check === 1) {
            cluster.say("Waiting for the cluster to recover.");
        }
        previous = plan;
        await cluster.pause();
    }
}
