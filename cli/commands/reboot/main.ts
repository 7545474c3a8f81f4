import { setTimeout } from "node:timers/promises";
import { askMachine } from "../../health/askMachine";
import { look } from "../../health/look";
import { requireManaged } from "../../stack/described";
import { openCluster } from "../../stack/openCluster";
import { inProjectTerms, type Stack } from "../../stack/stack";
import { withTunnel } from "../../stack/tunnel";
import { act } from "./actions";
import { rollingReboot } from "./rollingReboot";

/** The timeout of each wait during a reboot. It is long because a physical server's memory test can take minutes. */
const limitMinutes = 20;

/** Reboots the machines in `named`. An empty list selects the machines that are marked as needing a reboot. */
export async function reboot(stack: Stack, named: readonly string[] | "all"): Promise<void> {
    const opened = await openCluster(stack);
    requireManaged(opened.described, "reboot");
    const { described, cluster } = opened;
    const say = (line: string): void => {
        console.log(inProjectTerms(stack, line));
    };
    const count = await withTunnel(opened, (route) => {
        if (route.problem !== undefined) {
            throw new Error(`nothing was rebooted: ${route.problem}`);
        }
        return rollingReboot(
            {
                described,
                look: () => look(opened, route),
                ask: askMachine,
                act: (action, machine) => act(described, cluster.kubeconfig, action, machine),
                say,
                waitFor: (what, missing) => waitFor(what, missing, say),
            },
            named,
        );
    });
    say(count === 0 ? "No node or etcd member needs a reboot." : `${count} rebooted; the cluster is healthy.`);
}

async function waitFor(
    what: string,
    missing: () => Promise<readonly string[]>,
    say: (line: string) => void,
): Promise<void> {
    const began = Date.now();
    let lastReported = -1;
    for (let seen = await missing(); seen.length > 0; seen = await missing()) {
        const minutes = Math.floor((Date.now() - began) / 60_000);
        if (minutes >= limitMinutes) {
            throw new Error(
                [`waited ${minutes} min for ${what}; fix these issues, then run npm run reboot`, ...seen].join("\n  "),
            );
        }
        if (minutes > lastReported) {
            lastReported = minutes;
            say(`  waiting for ${what}${minutes === 0 ? "" : `: ${seen.join("; ")}`}`);
        }
        await setTimeout(5000);
    }
}
