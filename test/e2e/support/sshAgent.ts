import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { run } from "./command";

/** Starts an SSH agent with this key for all later commands. Returns a function that stops it. */
export async function startAgent(key: string): Promise<() => void> {
    const folder = mkdtempSync(join(tmpdir(), "agent-"));
    const [socket, previous = ""] = [join(folder, "socket"), process.env["SSH_AUTH_SOCK"]];
    const agent = spawn("ssh-agent", ["-D", "-a", socket], { stdio: ["ignore", "pipe", "inherit"] });
    const stop = (): void => {
        agent.kill();
        process.env["SSH_AUTH_SOCK"] = previous;
        rmSync(folder, { recursive: true, force: true });
    };
    try {
        await once(agent.stdout, "data");
        process.env["SSH_AUTH_SOCK"] = socket;
        await run("ssh-add", ["-"], { input: `${key.trimEnd()}\n` });
    } catch (error) {
        stop();
        throw error;
    }
    return stop;
}
