import { setTimeout } from "node:timers/promises";
import { isatty } from "node:tty";
import { accessOf } from "../../health/askApi";
import { checkHealth } from "../../health/checkHealth";
import { look } from "../../health/look";
import { defaultLimits } from "../../health/rules/rule";
import { isConfirmed } from "../../stack/confirm";
import { requireManaged } from "../../stack/described";
import { openWithInventory } from "../../stack/openCluster";
import { inProjectTerms, type Stack } from "../../stack/stack";
import { withTunnel } from "../../stack/tunnel";
import { applyFixes } from "./applyFixes";
import { repairLoop } from "./repairLoop";

export interface RepairOptions {
    readonly yes?: true;
    readonly dryRun?: true;
}

/** Repairs what `status` finds, and returns the exit code. */
export async function repair(stack: Stack, { yes, dryRun }: RepairOptions): Promise<number> {
    const opened = await openWithInventory(stack);
    requireManaged(opened.described, "repair");
    const say = (text: string): void => {
        console.log(inProjectTerms(stack, text));
    };
    return withTunnel(opened, (route) => {
        if (route.problem !== undefined) {
            throw new Error(`nothing was repaired: ${route.problem}`);
        }
        const access = accessOf(opened.cluster.kubeconfig, route.server);
        return repairLoop({
            check: async () => checkHealth(opened.described, await look(opened, route), defaultLimits),
            confirm: async () => dryRun !== true && (yes ?? (await ask())),
            apply: (fixes) => applyFixes(fixes, { ...opened, stack, access, say }),
            pause: () => setTimeout(4000),
            say,
        });
    });
}

async function ask(): Promise<true> {
    if (!isatty(0)) {
        throw new Error("nothing was changed, because confirming requires a terminal; run npm run repair -- --yes");
    }
    if (!(await isConfirmed("Type yes to make these repairs:", "yes"))) {
        throw new Error("you did not type yes, so the repairs listed above were not made");
    }
    return true;
}
