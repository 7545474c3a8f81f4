import { spawn, spawnSync } from "node:child_process";
import { closeSync, mkdtempSync, openSync, rmSync } from "node:fs";
import { Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { packageRoot } from "../../base/packageRoot";
import { variable } from "./files";

/** An ssh-agent that starts with its first key, and ends with this process. */
export class TemporaryAgent {
    private folder: string | undefined;
    private readonly failures = new Map<string, string | undefined>();

    get socket(): string {
        return this.path("agent");
    }

    /** Loads a private key, or throws. A passphrase is asked for only in the first call for that file. */
    add(file: string): void {
        if (!this.failures.has(file)) {
            this.failures.set(file, this.load(file));
        }
        const failure = this.failures.get(file);
        if (failure !== undefined) {
            throw new Error(`the SSH key ${file} cannot be loaded: ${failure}`);
        }
    }

    private path(name: string): string {
        this.folder ??= startAgent();
        return join(this.folder, name);
    }

    private load(file: string): string | undefined {
        const [terminal, askpass, tries] = [openTerminal(), variable("SSH_ASKPASS"), this.path("tries")];
        const asking = askpass && {
            SSH_ASKPASS: join(packageRoot, "cli/stack/askpass.sh"),
            // Otherwise ssh-add ignores SSH_ASKPASS unless DISPLAY is set.
            SSH_ASKPASS_REQUIRE: variable("SSH_ASKPASS_REQUIRE") ?? (terminal === undefined ? "force" : undefined),
            USER_ASKPASS: askpass,
            ASKPASS_TRIES: tries,
        };
        const { status, stderr } = spawnSync("ssh-add", ["-q", file], {
            stdio: [terminal ?? "ignore", "ignore", "pipe"],
            env: { ...process.env, ...asking, SSH_AUTH_SOCK: this.socket },
            encoding: "utf8",
        });
        rmSync(tries, { force: true });
        if (terminal !== undefined) {
            closeSync(terminal);
        }
        if (status === 0) {
            return undefined;
        }
        return (
            /^(Permissions .* too open|Error loading.*|.*: Permission denied)/m.exec(stderr)?.[0] ??
            "its passphrase is missing or wrong; enter it in a terminal, set SSH_ASKPASS, or add the key to your agent with ssh-add"
        );
    }
}

/** Returns the folder of the agent's socket. */
function startAgent(): string {
    // macOS limits a socket's path to 103 bytes.
    const folder = mkdtempSync(join(/^[\w/.-]{1,70}$/.test(tmpdir()) ? tmpdir() : "/tmp", "pulumi-kubeadm-"));
    const { stdout, stderr, error } = spawnSync("ssh-agent", ["-s", "-a", join(folder, "agent")], { encoding: "utf8" });
    const pid = /SSH_AGENT_PID=(\d+)/.exec(stdout)?.[1];
    if (pid === undefined) {
        rmSync(folder, { recursive: true });
        throw new Error(`ssh-agent does not start: ${error === undefined ? stderr.trim() : "install OpenSSH"}`);
    }
    // The pipe closes however this process ends. Ctrl-C does not reach the watcher, so Pulumi can finish its steps.
    const watcher = spawn("/bin/sh", ["-c", 'read -r line; kill "$1"; rm -rf "$2"', "sh", pid, folder], {
        stdio: ["pipe", "ignore", "ignore"],
        detached: true,
    });
    watcher.unref();
    if (watcher.stdin instanceof Socket) {
        watcher.stdin.unref();
    }
    return folder;
}

function openTerminal(): number | undefined {
    try {
        return openSync("/dev/tty", "r");
    } catch {
        return undefined;
    }
}
