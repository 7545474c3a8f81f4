import { execFile, execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import type { Run } from "./fakeNode";
import { writeIn } from "./writeIn";

const tools = "base64 bash cat gunzip gzip id mktemp rm sed sh sleep".split(" ");

/** The operator's computer, for code that starts processes with this process's environment. */
export interface StubComputer {
    /** A path below TMPDIR. */
    path(file: string): string;
    stub(command: string, body: string): void;
    /** The lines of a file below TMPDIR; none if it is missing. */
    lines(file: string): string[];
}

/** Gives each test of the current suite its own TMPDIR, and a PATH on which ssh and docker are stubs. */
export function stubComputer(): StubComputer {
    const { PATH, TMPDIR } = process.env;
    const found = execFileSync("bash", ["-c", `type -P ${tools.join(" ")} || true`], { encoding: "utf8" });
    let folder = "";
    const path = (file: string): string => join(folder, file);
    const stub = (command: string, body: string): void => {
        writeIn(folder, `bin/${command}`, `#!/usr/bin/env bash\n${body}\n`);
    };

    beforeEach(() => {
        // Short, because it holds sockets.
        folder = mkdtempSync("/tmp/computer-");
        mkdirSync(path("tools"));
        for (const tool of found.trim().split("\n")) {
            symlinkSync(tool, path(`tools${tool.slice(tool.lastIndexOf("/"))}`));
        }
        stub("ssh-agent", 'exec "${@:3}"');
        stub("ssh-add", "cat >/dev/null");
        stub("ssh", "exit 1");
        stub("docker", "exit 1");
        // The prelude would put /usr/local/bin in front of a PATH that lacks it.
        Object.assign(process.env, { TMPDIR: folder, PATH: `${path("bin")}:${path("tools")}:/usr/local/bin` });
    });

    afterEach(() => {
        delete process.env.TMPDIR;
        Object.assign(process.env, { PATH }, TMPDIR === undefined ? {} : { TMPDIR });
        rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
    });

    return {
        path,
        stub,
        lines: (file) => (existsSync(path(file)) ? readFileSync(path(file), "utf8").trimEnd().split("\n") : []),
    };
}

/** Runs a shell command as a local Command does. */
export function runCommand(command: string, signal?: AbortSignal): Promise<Run> {
    return new Promise((resolve) => {
        const child = execFile("/bin/sh", ["-c", command], { signal }, (_, stdout, stderr) => {
            resolve({ status: child.exitCode, stdout, stderr });
        });
        child.stdin?.end();
    });
}
