import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, open, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";

/** The path at which a child process reads the secret passed to `run`. */
export const secretFile = "/dev/fd/3";

/**
 * Runs a program, such as curl, and returns its stdout. On failure, throws one line of stderr: the first line that
 * starts with "curl:", or else the last line.
 * The program can read the secret from /dev/fd/3 (`secretFile`). This descriptor refers to an unlinked file, so the
 * secret does not stay on disk after a crash.
 */
export function run(program: string, args: readonly string[], secret: string): Promise<string> {
    return withFolder(async (folder) => {
        const path = join(folder, "secret");
        const file = await open(path, "w+", 0o600);
        try {
            await rm(path);
            await file.write(secret, 0);
            const child = spawn(program, args, { stdio: ["ignore", "pipe", "pipe", file.fd] });
            const outputs = Promise.all(
                [child.stdout, child.stderr].flatMap((each) => (each === null ? [] : [text(each)])),
            );
            await once(child, "close").catch(() => Promise.reject(new Error(`${program} cannot be run; install it`)));
            const [output = "", stderr = ""] = await outputs;
            if (child.exitCode !== 0) {
                throw new Error(/^curl: .*/m.exec(stderr)?.[0] ?? stderr.trim().split("\n").at(-1));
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
