import { isConfirmed, shouldAsk } from "../../stack/confirm";
import { pulumiOutput, runPulumi } from "../../stack/pulumi";
import { recoverFromKill } from "../../stack/recover";
import type { Stack } from "../../stack/stack";
import type { StackSummary } from "../../stack/summary";
import { keptInPulumiCloud, saveState } from "./archive";

/** Saves the Pulumi state and removes the stack without deleting its resources. The machines are not changed. */
export async function removeStackOnly(stack: Stack, summary: StackSummary, hasYesFlag: boolean): Promise<void> {
    const question =
        `This removes stack ${stack.qualifiedName} after saving a copy of its state. The cluster keeps running unchanged.\n` +
        `To remove the stack, type its name, ${stack.name}:`;
    if (shouldAsk(summary, hasYesFlag) && !(await isConfirmed(question, stack.name))) {
        throw new Error("not confirmed, so nothing was changed");
    }
    await recoverFromKill(stack);
    const exported = await pulumiOutput(stack, ["stack", "export"]);
    if (summary.resources > 0) {
        saveState(stack, exported);
    }
    if (summary.secretsProvider !== "service") {
        await runPulumi(stack, ["stack", "rm", "--yes", "--force", "--preserve-config"]);
        return;
    }
    const state = JSON.parse(exported) as { readonly deployment: object };
    const deployment = { ...state.deployment, resources: [], pending_operations: [] };
    await pulumiOutput(stack, ["stack", "import"], JSON.stringify({ ...state, deployment }));
    console.log(keptInPulumiCloud);
}
