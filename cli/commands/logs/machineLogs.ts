import { gunzipSync } from "node:zlib";
import { Script } from "../../../components/machine/script";
import { messageOf } from "../../../config/values/readers";
import type { KnownMachine } from "../../stack/knownMachines";
import { runAsRoot } from "../../stack/ssh";

const collectLogs = new Script("cli/commands/logs/collect-logs.sh");
const longestLog = 500_000;
const limitSeconds = 180;

/** Collects a machine's logs by path, not yet redacted. After a failure, returns those that had arrived. */
export async function machineLogs(
    machine: KnownMachine,
    lines: number,
): Promise<{ files: Map<string, string>; problem?: string }> {
    const input = collectLogs.render({ NODE: machine.name, LOG_LINES: lines, LOG_BYTES: longestLog });
    try {
        const { code, stdout, stderr } = await runAsRoot(machine.target(), {
            command: "bash -s -- logs",
            input,
            limitSeconds,
        });
        const files = filesIn(stdout);
        return code === 0
            ? { files }
            : { files, problem: stderr.trim() || "its logs were too slow or too large; lower --lines" };
    } catch (error) {
        return { files: new Map(), problem: messageOf(error) };
    }
}

/** Parses the output of collect-logs.sh. Skips empty files, and paths that would leave the machine's folder. */
export function filesIn(output: string): Map<string, string> {
    const lines = [...output.matchAll(/^file ((?:\w[\w.-]*\/)*\w[\w.-]*) (\S+) end$/gm)];
    return new Map(
        lines.flatMap(([, path = "", packed = ""]) => {
            const bytes = gunzipSync(Buffer.from(packed, "base64"), { maxOutputLength: longestLog });
            // A line that was cut may begin with the rest of a secret, which would not be recognized.
            const text =
                bytes.length < longestLog ? bytes.toString() : bytes.toString().replace(/^[^\n]*/, "[truncated]");
            return text === "" ? [] : [[path, text] as const];
        }),
    );
}
