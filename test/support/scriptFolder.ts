import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import type { Run } from "./fakeNode";
import { writeIn } from "./writeIn";

const repository = join(__dirname, "..", "..");
/** The files and folders that are copied into the checkout. */
const parts = ["cli", "scripts", "offline", "package.json", "Pulumi.yaml", "Pulumi.dev.yaml"];
/** Read-only folders. They are symlinked, so Node resolves them to this checkout and nothing is recompiled. */
const sources = ["base", "components", "config", "node_modules", "policy"];

/** A temporary checkout whose scripts call stubs. */
export interface ScriptFolder {
    readonly path: string;
    /** Puts a stub on PATH that records each call and then runs `body` in bash. */
    stub(command: string, body: string): void;
    write(path: string, content: string): void;
    read(path: string): string;
    /** Runs bash code in the checkout, with additional environment variables. */
    bash(program: string, env?: Readonly<Record<string, string>>): Run;
    /** The stub calls that start with `prefix`, with the prefix removed. */
    calls(prefix: string): string[];
    remove(): void;
}

/** Creates a checkout that shares this one's node_modules. Its CLI is on PATH as `pulumi-kubeadm`. */
export function scriptFolder(): ScriptFolder {
    const path = mkdtempSync(join(tmpdir(), "scripts-"));
    parts.forEach((part) => {
        cpSync(join(repository, part), join(path, part), { recursive: true });
    });
    sources.forEach((source) => {
        symlinkSync(join(repository, source), join(path, source));
    });
    // Makes the lock file match the installed packages, so that no script reinstalls the shared node_modules.
    cpSync(join(repository, "node_modules/.package-lock.json"), join(path, "package-lock.json"));
    const write = (file: string, content: string): void => {
        writeIn(path, file, content);
    };
    write("bin/pulumi-kubeadm", `#!/bin/sh\nexec "${process.execPath}" "${path}/cli/bin.js" "$@"\n`);
    return {
        path,
        write,
        read: (file) => readFileSync(join(path, file), "utf8"),
        stub: (command, body) => {
            write(`bin/${command}`, `#!/usr/bin/env bash\necho "${command} $*" >>"$FOLDER/calls"\n${body}\n`);
        },
        bash: (program, env = {}) =>
            spawnSync("bash", ["-euo", "pipefail", "-c", program], {
                cwd: path,
                encoding: "utf8",
                stdio: ["ignore", "pipe", "pipe"],
                env: {
                    HOME: path,
                    FOLDER: path,
                    PATH: [join(path, "bin"), process.env["PATH"]].join(delimiter),
                    PULUMI_KUBEADM_CACHE: join(path, "cache"),
                    ...env,
                },
            }),
        calls: (prefix) =>
            (existsSync(join(path, "calls")) ? readFileSync(join(path, "calls"), "utf8") : "")
                .split("\n")
                .filter((line) => line !== "" && line.startsWith(prefix))
                .map((line) => line.slice(prefix.length)),
        remove: () => {
            rmSync(path, { recursive: true });
        },
    };
}
