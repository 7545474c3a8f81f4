import { setTimeout } from "node:timers/promises";
import { parseArgs } from "node:util";
import { askMachine } from "../status/askMachine";
import { commonOptions, readOutputs, runCommand } from "../status/command";
import { describedBy } from "../status/described";
import { look } from "../status/look";
import { act } from "./actions";
import { type Rebootable, rollingReboot } from "./rollingReboot";

const help = `npm run reboot -- [NAME... | --all]

Reboots nodes and members of etcd one at a time, each drained and while all others are healthy: those whose system asks for it,
the named ones, or all. After an interruption, run it without arguments.`;

/** Servers test their memory for minutes. */
const limitMinutes = 20;

async function main([, ...args]: readonly string[]): Promise<number> {
    const options = { ...commonOptions, all: { type: "boolean", default: false } } as const;
    const { values, positionals } = parseArgs({ args, options, allowPositionals: true });
    if (values.help) {
        console.log(help);
        return 0;
    }
    if (values.all && positionals.length > 0) {
        throw new Error(`--all is given beside ${positionals.join(", ")}; give names or --all`);
    }
    const outputs = await readOutputs();
    const cluster: Rebootable = {
        described: describedBy(outputs),
        look: () => look(outputs, { isCutOff: values["cut-off"], server: values.server }),
        ask: askMachine,
        act: (action, machine) => act(outputs, action, machine),
        say: console.log,
        waitFor,
    };
    const count = await rollingReboot(cluster, values.all ? "all" : positionals);
    console.log(
        count === 0 ? "No node or member of etcd needs a reboot." : `${count} rebooted; the cluster is healthy.`,
    );
    return 0;
}

async function waitFor(what: string, missing: () => Promise<readonly string[]>): Promise<void> {
    const began = Date.now();
    let told = -1;
    for (let seen = await missing(); seen.length > 0; seen = await missing()) {
        const minutes = Math.floor((Date.now() - began) / 60_000);
        if (minutes >= limitMinutes) {
            throw new Error(
                [`waited ${minutes} min for ${what}; put this right, then run npm run reboot`, ...seen].join("\n  "),
            );
        }
        if (minutes > told) {
            told = minutes;
            console.log(`  waiting for ${what}${minutes === 0 ? "" : `: ${seen.join("; ")}`}`);
        }
        await setTimeout(5000);
    }
}

runCommand(main);
