import { connect } from "../../stack/connect";
import { findCandidate, readResources } from "../../stack/findCluster";
import { chooseMachine, knownMachines } from "../../stack/knownMachines";
import { runForeground } from "../../stack/process";
import { strictOptions } from "../../stack/ssh";
import type { Stack } from "../../stack/stack";

/** Runs ssh on this terminal, and returns its exit code. Without a name, lists the machines. */
export async function ssh(
    stack: Stack,
    [name, ...rest]: readonly string[],
    { tty }: { readonly tty?: true },
): Promise<number> {
    if (rest[0] !== "--" && rest[0]?.startsWith("-") === true) {
        throw new Error(`${rest[0]} is not a command; put options before the machine's name`);
    }
    connect(stack);
    const machines = knownMachines(stack, findCandidate(stack, await readResources(stack)));
    if (machines.length === 0) {
        throw new Error(`stack ${stack.name} has no machines yet; run npm start`);
    }
    if (name === undefined) {
        console.log(machines.map((machine) => `${machine.name}\t${machine.destination}`).join("\n"));
        return 0;
    }
    const command = rest[0] === "--" ? rest.slice(1) : rest;
    const options = [...strictOptions(10).filter((option) => option !== "-T"), "-o", "ServerAliveCountMax=24"];
    const target = chooseMachine(machines, name).target();
    process.chdir(target.keyFolder);
    return runForeground("ssh", [...options, ...(tty ? ["-t"] : []), ...target.ssh, "--", ...command]);
}
