import assert from "node:assert/strict";
import { spawnSync, type SpawnSyncReturns } from "node:child_process";
import { copyFileSync, cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parse, stringify } from "yaml";
import { reviewEnvironment } from "../../../components/changes/announcement";
import { removeSavedSnapshot } from "../../support/simulatedCluster";
import "../../support/withoutStackTraces";
import { engineEnvironment } from "./engineEnvironment";
import { standInLog } from "./standInPlugins";

const project = join(__dirname, "../../..");

/** Keys without the project's name. */
export type Config = Readonly<Record<string, unknown>>;

/** A stack of the program under the real engine, with a stand-in plugin that only pretends to create machines. */
export class StandInStack {
    /** The folder of the program that runs. */
    program = project;
    /** The stdout of the last `upAndFail`. */
    said = "";
    private readonly folder = mkdtempSync(join(tmpdir(), "stand-in-stack-"));
    private readonly file = join(this.folder, "Pulumi.dev.yaml");
    private readonly environment: Readonly<Record<string, string>>;
    private readonly salt: string;

    constructor(plugins: readonly string[] = ["command"]) {
        this.environment = engineEnvironment(this.folder, plugins);
        writeFileSync(join(this.folder, "image"), "ami-1");
        copyFileSync(join(project, "Pulumi.yaml"), join(this.folder, "Pulumi.yaml"));
        this.run(this.folder, "stack", "init", "dev");
        this.salt = readFileSync(this.file, "utf8");
    }

    /** Runs `pulumi up` with this configuration. Returns the path of the engine's event log. */
    up(config: Config): string {
        const events = join(this.folder, "events");
        rmSync(events, { force: true });
        const flags = ["--yes", "--skip-preview", "--suppress-outputs", "--event-log", events];
        const { status, stdout, stderr } = this.withConfig(config, "up", ...flags);
        if (status !== 0) {
            throw new Error(`${stdout}${stderr}`);
        }
        return events;
    }

    /** Runs an update in which the step with this log line fails. Returns the log. */
    upAndFail(config: Config, line: string, ...flags: readonly string[]): string[] {
        this.failAt(line);
        const { status, stdout } = this.withConfig(config, "up", "--yes", "--skip-preview", ...flags);
        if (status === 0 || !stdout.includes(`failed as it was told: ${line}`)) {
            throw new Error(`the update did not fail at ${line}:\n${stdout}`);
        }
        this.said = stdout;
        return this.log();
    }

    /** The operations that the stand-in logged in the last update. */
    log(): string[] {
        return standInLog(this.folder);
    }

    /** What `npm run review` reads: the engine's preview as JSON, and its plan. */
    preview(config: Config, ...flags: readonly string[]): string {
        const plan = ["--show-secrets", "--save-plan", "/dev/stdout"];
        return this.withConfig(config, "preview", "--json", ...plan, ...flags).stdout;
    }

    /** What `npm run pulumi -- preview --diff` shows. */
    diff(config: Config, ...flags: readonly string[]): string {
        return this.withConfig(config, "preview", "--diff", ...flags).stdout;
    }

    /** Makes the step with this log line fail once. */
    failAt(line: string): void {
        writeFileSync(join(this.folder, "fail"), line);
    }

    /** Replaces steps whose script or values change, as the real plugin does. By default they are logged as updated. */
    honorReplaceOnChanges(): void {
        writeFileSync(join(this.folder, "replace-on-changes"), "");
    }

    /** Writes or removes a file of the simulated cluster; see simulatedCluster.ts. */
    simulate(file: string, text: string | undefined): void {
        const path = join(this.folder, "cluster", file);
        rmSync(path, { force: true });
        if (text !== undefined) {
            writeFileSync(path, text);
        }
    }

    /** Keeps a copy of the state or of the simulated cluster. */
    save(part: "state" | "cluster", name: string): void {
        cpSync(join(this.folder, part), join(this.folder, `${part}-${name}`), { recursive: true });
    }

    load(part: "state" | "cluster", name: string): void {
        rmSync(join(this.folder, part), { recursive: true });
        cpSync(join(this.folder, `${part}-${name}`), join(this.folder, part), { recursive: true });
    }

    /** `pulumi state`. */
    editState(...args: readonly string[]): void {
        const { status, stderr } = this.run(this.folder, "state", ...args, "--yes", "--stack", "dev");
        assert.equal(status, 0, stderr);
    }

    /** Encrypts a value as a secret for the stack's configuration file. */
    encrypt(text: string): unknown {
        this.run(this.folder, "config", "set", "--stack", "dev", "--secret", "--", "test:value", text);
        return (parse(readFileSync(this.file, "utf8")) as { config: Config }).config["test:value"];
    }

    remove(): void {
        removeSavedSnapshot(join(this.folder, "cluster"));
        rmSync(this.folder, { recursive: true });
    }

    /** Runs a command of the engine with this configuration. */
    withConfig(config: Config, ...command: readonly string[]): SpawnSyncReturns<string> {
        const keys = Object.entries(config).map(([key, value]): [string, unknown] => [`pulumi-kubeadm:${key}`, value]);
        writeFileSync(join(this.folder, "log"), "");
        writeFileSync(this.file, stringify({ config: Object.fromEntries(keys) }) + this.salt);
        return this.run(
            this.program,
            ...command,
            "--stack",
            "dev",
            "--config-file",
            this.file,
            "--skip-plugin-pre-install",
        );
    }

    private run(cwd: string, ...args: readonly string[]) {
        const env = {
            ...process.env,
            ...this.environment,
            ...(args.includes("--save-plan") ? reviewEnvironment : {}),
            PULUMI_PARALLEL: "64",
            // Enables debug-only flags, such as --event-log.
            PULUMI_DEBUG_COMMANDS: "true",
        };
        // Node gives the child a socket as stdout, which cannot be opened as /dev/stdout. A pipe can.
        const piped = ["-o", "pipefail", "-c", 'pulumi "$@" | cat', "bash", ...args];
        return spawnSync("bash", piped, { cwd, env, encoding: "utf8", maxBuffer: 1 << 28 });
    }
}
