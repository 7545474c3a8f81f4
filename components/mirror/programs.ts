import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, open, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** The path at which a child process reads the secret passed to `run`. */
export const secretFile = "/dev/fd/3";

/**
 * Runs a program, such as curl, and returns its stdout. On failure, throws one line of stderr: curl's last error, or
 * else the last line. `onStderr` receives stderr as it arrives.
 * The program can read the secret from /dev/fd/3 (`secretFile`). This descriptor refers to an unlinked file, so the
 * secret does not stay on disk after a crash.
 */
export function run(
    program: string,
    args: readonly string[],
    secret: string,
    onStderr?: (chunk: string) => void,
): Promise<string> {
    return withFolder(async (folder) => {
        const path = join(folder, "secret");
        const file = await open(path, "w+", 0o600);
        try {
            await rm(path);
            await file.write(secret, 0);
            const child = spawn(program, args, { stdio: ["ignore", "pipe", "pipe", file.fd] });
            let [output, stderr] = ["", ""];
            child.stdout?.setEncoding("utf8").on("data", (chunk: string) => (output += chunk));
            child.stderr?.setEncoding("utf8").on("data", (chunk: string) => {
                stderr += chunk;
                onStderr?.(chunk);
            });
            await once(child, "close").catch(() => Promise.reject(new Error(`${program} cannot be run; install it`)));
            if (child.exitCode !== 0) {
                throw new Error(stderr.match(/curl: \(\d+\).*/g)?.at(-1) ?? stderr.trim().split("\n").at(-1));
            }
            return output;
        } finally {
            await file.close();
        }
    });
}

/** Calls `use` with a private temporary folder, and deletes the folder afterwards. */
export async function withFolder<T>(use: (folder: string) => Promise<T>): Promise<T> {
    const folder = await mkdtemp(join(tmpdir(), "pulumi-kubeadm-"));
    try {
        return await use(folder);
    } finally {
        await rm(folder, { recursive: true });
    }
}
