/*
 * Lets a Pulumi resource run a TypeScript function of this program when the resource is created (ADR 32). The resource
 * is a `local.Command` whose shell command runs a launcher script. That script sends the function's name to this
 * process over a Unix socket, and prints the reply. Only the current user can access the script and the socket, and
 * both exist only during `pulumi up`.
 */
import { createHash } from "node:crypto";
import { lstatSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type Socket } from "node:net";
import { join } from "node:path";
import * as pulumi from "@pulumi/pulumi";
import { onExit } from "signal-exit";
import { withoutDependencies } from "../../base/withoutDependencies";
import { quote } from "./script";

/**
 * A function that the StepServer runs at the request of a `local.Command`. The result becomes the Command's stdout.
 * The server calls `stop.abort()` when the Command disconnects, for example because Pulumi canceled the Command.
 */
type Handler = (stop: AbortController) => Promise<string>;

/**
 * A Node.js script that a `local.Command` runs to call a function in this Pulumi program, over a Unix socket.
 * The reply is a one-digit exit code, followed by the text to print.
 */
const client = `let reply = "";
require("node:net").connect(process.argv[1])
  .setEncoding("utf8")
  .on("data", (text) => (reply += text))
  .on("error", () => {})
  .on("close", () => {
    process.exitCode = reply[0] === "0" ? 0 : 1;
    (process.exitCode ? console.error : console.log)(reply ? reply.slice(1) : "the Pulumi program exited during this step");
  })
  .write(process.argv[2] + "\\n");`;

/**
 * The longest TMPDIR, in bytes, that can hold a Unix socket. macOS limits a socket's path to 103 bytes, and the
 * subfolder and file name need about 30 of them.
 */
const longestSocketFolder = 70;

/**
 * A Unix socket server that lets a `local.Command` resource call a TypeScript function in this Pulumi program.
 * Register each function with `add`, and unregister it with `remove`. The server closes when no function is left.
 */
export class StepServer {
    private readonly handlers = new Map<string, Handler>();
    private readonly id: pulumi.Output<string>;
    private close: (() => void) | undefined;

    /** `scope` is a non-secret string that identifies the cluster and stays the same in every `pulumi up`. */
    constructor(scope: pulumi.Output<string>) {
        this.id = pulumi.unsecret(withoutDependencies(scope)).apply((text) => {
            const id = createHash("sha256").update(text).digest("hex").slice(0, 12);
            if (!pulumi.runtime.isDryRun() && this.handlers.size > 0) {
                this.close = this.listen(id);
            }
            return id;
        });
    }

    /** Registers `handler`, and returns a shell command that calls it. */
    add(name: string, handler: Handler): pulumi.Output<string> {
        this.handlers.set(name, handler);
        // Leave TMPDIR and the user ID for the shell to expand, so that the command is the same on every computer.
        return this.id.apply((id) => `sh "\${TMPDIR:-/tmp}/pulumi-kubeadm-$(id -u)/${id}" ${quote(name)}`);
    }

    remove(name: string): void {
        this.handlers.delete(name);
        if (this.handlers.size === 0) {
            this.close?.();
        }
    }

    private listen(id: string): () => void {
        const root = (process.env["TMPDIR"] ?? "") || "/tmp";
        const launcher = join(privateFolder(root), id);
        const folder = mkdtempSync(
            join(Buffer.byteLength(root) > longestSocketFolder ? "/tmp" : root, "pulumi-kubeadm."),
        );
        const socket = join(folder, "socket");
        const server = createServer((connection) => {
            this.serve(connection);
        });
        server.listen(socket).unref();
        const text = `cat >/dev/null\nexec ${[process.execPath, "-e", client, socket].map(quote).join(" ")} "$1"\n`;
        writeFileSync(launcher, text, { mode: 0o600 });
        const close = (): void => {
            removeExitHandler();
            server.close();
            rmSync(folder, { recursive: true, force: true });
            try {
                // Delete the file only if it still holds what this process wrote. This process can outlive its
                // `pulumi up`, and a later `pulumi up` writes to the same path.
                if (readFileSync(launcher, "utf8") === text) {
                    rmSync(launcher);
                }
            } catch {
                // The launcher file is already gone.
            }
        };
        // After Ctrl-C, the language host ends the program with a signal, and Node then emits no `exit` event.
        const removeExitHandler = onExit(close);
        return close;
    }

    private serve(connection: Socket): void {
        const stop = new AbortController();
        connection.on("error", () => undefined);
        connection.on("close", () => {
            stop.abort(new Error("stopped, because Pulumi canceled the operation on this resource"));
        });
        connection.once("data", (line) => {
            const name = line.toString().slice(0, -1);
            const result = this.handlers.get(name)?.(stop) ?? Promise.reject(new Error(`unknown step ${name}`));
            result.then(
                (stdout) => connection.end(`0${stdout}`),
                (error: unknown) =>
                    connection.end(`1${clipLines(error instanceof Error ? error.message : String(error))}`),
            );
        });
    }
}

/** The command plugin hangs on a line of 64 KiB. The end of a line is kept too, because it often has the cause. */
function clipLines(text: string): string {
    const clip = (line: string): string =>
        line.length > 8000 ? `${line.slice(0, 4000)} [...] ${line.slice(-4000)}` : line;
    return text.split("\n").map(clip).join("\n");
}

/**
 * Creates a folder under `root` that only the current user can access, and returns its path.
 * For security, rejects an existing folder that another user owns or can access.
 */
export function privateFolder(root: string): string {
    const user = process.geteuid?.() ?? 0;
    const folder = join(root, `pulumi-kubeadm-${user}`);
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    const stats = lstatSync(folder);
    if (!stats.isDirectory() || stats.uid !== user || (stats.mode & 0o077) !== 0) {
        throw new pulumi.RunError(
            `${folder} must be a temp folder that only you can access; delete it, or set TMPDIR to another path`,
        );
    }
    return folder;
}
