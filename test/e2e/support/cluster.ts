import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { parse, stringify } from "yaml";
import { busyboxImage } from "../../../base/addonSoftware";
import { software } from "../../../base/software";
import type { Review } from "../../../cli/review/review";
import { ensureDocker } from "../../../cli/setup/docker";
import { findKubectl } from "../../../cli/stack/kubectl";
import { ApiClient } from "./apiClient";
import { cacheFolder } from "./cacheFolder";
import { Command, type Finished, run } from "./command";
import { EventLog, nameOf, operationsOf } from "./events";

/** The checkout that is tested. */
export const project = join(__dirname, "..", "..", "..");

const bin = join(project, "cli", "bin.js");

/**
 * The most verbose engine flags that leak no secrets. From -v=3 the engine logs raw provider responses, as does its SDK
 * with --debug.
 */
export const verbose = ["-v=2", "--logtostderr", "--logflow"];

/** Stack configuration. Keys have no project name prefix. */
export type Settings = Readonly<Record<string, unknown>>;

/** A run of the Pulumi engine. */
export interface EngineRun {
    readonly events: EventLog;
    readonly finished: Promise<Finished>;
    /** Returns the output on success; otherwise throws with its last lines. */
    succeeds(): Promise<string>;
    /** Returns the output on failure; throws if the run succeeded. */
    fails(): Promise<string>;
}

// Holds the engine's event logs and temporary files, which a killed engine leaves behind.
const temporary = mkdtempSync(join(tmpdir(), "pulumi-kubeadm-e2e-"));

/** Removes what the tests wrote outside the checkout. */
export function removeTemporaryFiles(): void {
    rmSync(temporary, { recursive: true, force: true });
}

/** Ensures that Docker is running: a daemon started by `npm start` stops with the last container. */
export async function startDocker(): Promise<void> {
    await ensureDocker();
}

/** A cluster on local machines in its own stack, operated through the user-facing commands. */
export class LocalCluster {
    /** The stack's own folder: state, kubeconfig, login key. */
    readonly folder: string;
    /** The output of every engine run so far. */
    readonly outputs: string[] = [];
    private readonly configFile: string;
    /** The settings of the last update, if it succeeded. */
    private applied: Settings | undefined;
    private started: Promise<unknown> | undefined;
    private runs = 0;

    /** Without settings, an existing stack file stays as it is. */
    constructor(
        readonly stack: string,
        private settings?: Settings,
    ) {
        this.folder = join(project, ".state", stack);
        this.configFile = join(project, `Pulumi.${stack}.yaml`);
        if (settings !== undefined) {
            this.configure({});
        }
    }

    /** What the stack file has now, including the keys that commands have added. */
    configured(): Settings {
        const { config } = parse(readFileSync(this.configFile, "utf8")) as { config: Settings };
        return Object.fromEntries(
            Object.entries(config).map(([key, value]) => [key.replace(/^pulumi-kubeadm:/, ""), value]),
        );
    }

    /** Like `configure`, but keeps what commands have written to the stack file. */
    edit(changes: Settings): void {
        this.overwrite({ ...this.configured(), ...changes });
    }

    /** Replaces the whole configuration. */
    overwrite(settings: Settings): void {
        this.settings = {};
        this.configure(settings);
    }

    /** Changes the stack's configuration; undefined removes a key. */
    configure(changes: Settings): void {
        const entries = Object.entries({ ...this.settings, ...changes }).filter(([, value]) => value !== undefined);
        this.settings = Object.fromEntries(entries);
        const config = Object.fromEntries(entries.map(([key, value]) => [`pulumi-kubeadm:${key}`, value]));
        writeFileSync(this.configFile, stringify({ config }));
    }

    /** `npm start`. */
    start(...flags: string[]): EngineRun {
        return this.engine("up", flags);
    }

    /** `npm run pulumi -- up` or preview. */
    pulumi(command: "up" | "preview", ...flags: string[]): EngineRun {
        return this.engine("pulumi", [command, ...(command === "up" ? ["--yes", "--skip-preview"] : []), ...flags]);
    }

    /** Updates the stack with the program in another folder, such as that of an earlier release. */
    async upWith(folder: string): Promise<void> {
        // This writes the configuration to the stack's folder. `status` below writes the kubeconfig.
        await this.atLowPriority("pulumi", "stack", "init").succeeds();
        await this.pulumiIn(folder, "up", "--yes", "--skip-preview", "--suppress-outputs");
        await this.status();
    }

    /** `npm run review -- --json`. Ignores the exit code, which is also non-zero when a change is refused. */
    async review(): Promise<Review> {
        const { stdout, output } = await this.atLowPriority("review", "--json").finished;
        if (!stdout.startsWith("{")) {
            throw new Error(`there is no review:\n${output}`);
        }
        return JSON.parse(stdout) as Review;
    }

    /** "op name" of the steps that `pulumi preview --json` predicts, by default for this checkout's program. */
    async predictedSteps(folder?: string): Promise<string[]> {
        const text = await (folder === undefined
            ? this.atLowPriority("pulumi", "preview", "--json").succeeds()
            : this.pulumiIn(folder, "preview", "--json"));
        // The relevant part of Pulumi's apitype.PreviewDigest.
        const { steps } = JSON.parse(text) as { steps: readonly { op: string; urn: string }[] };
        return operationsOf(steps.map(({ op, urn }) => ({ op, name: nameOf(urn) })));
    }

    /** Runs Pulumi itself with the program in another folder, and the configuration that the CLI last wrote. */
    private pulumiIn(folder: string, ...args: string[]): Promise<string> {
        const stack = ["--stack", this.stack, "--config-file", join(this.folder, `Pulumi.${this.stack}.yaml`)];
        const flags = ["--skip-plugin-pre-install", ...stack];
        return run("pulumi", [...args, ...flags], { folder, environment: this.backendEnvironment() });
    }

    /** Starts the cluster once. A failed start is not retried. */
    async isStarted(): Promise<void> {
        this.started ??= this.start(...verbose).succeeds();
        await this.started;
    }

    /**
     * States what a scenario needs of a shared cluster; other keys stay as earlier scenarios left them. Creates or updates
     * the cluster, unless it already runs with this configuration.
     */
    async ensure(settings: Settings = {}): Promise<void> {
        this.configure(settings);
        if (!isDeepStrictEqual(this.applied, this.settings)) {
            await this.start(...(this.runs === 0 ? verbose : [])).succeeds();
        }
    }

    /** Runs `npm stop`, then deletes the stack file and the stack's archives. */
    async stop(): Promise<void> {
        await this.atLowPriority("destroy").succeeds();
        rmSync(this.configFile, { force: true });
        const states = join(project, ".state");
        for (const name of existsSync(states) ? readdirSync(states) : []) {
            if (name.replace(/^\./, "").startsWith(`${this.stack}@`)) {
                rmSync(join(states, name), { recursive: true, force: true });
            }
        }
    }

    /** The exported state, with secrets in plaintext. */
    async state(): Promise<unknown> {
        return JSON.parse(await this.atLowPriority("pulumi", "stack", "export", "--show-secrets").succeeds());
    }

    /** An output of the stack. */
    async output(name: string): Promise<unknown> {
        return JSON.parse(await this.atLowPriority("pulumi", "stack", "output", name, "--json").succeeds());
    }

    /**
     * Runs kubectl, with `object` on stdin. It bypasses the CLI unless a bastion may need a tunnel: tests poll with
     * many calls at once, and starting the CLI for each would starve the pods that they measure.
     */
    kubectl(args: readonly string[], object?: unknown): Promise<string> {
        const input = object === undefined ? "" : JSON.stringify(object);
        if (existsSync(join(this.folder, "proxy-command"))) {
            return this.cli(["kubectl", ...args], input).succeeds();
        }
        const kubeconfig = ["--kubeconfig", join(this.folder, "kubeconfig")];
        return run(findKubectl(software.kubernetes), [...kubeconfig, ...args], { input });
    }

    /** Returns flannel's image: it is on every node, and is the only deployed image with a shell, nslookup and nc. */
    imageWithShell(): Promise<string> {
        const path = "jsonpath={.items[0].spec.template.spec.containers[0].image}";
        return this.kubectl(["get", "daemonsets", "--namespace", "kube-flannel", "--output", path]);
    }

    /** Returns an image with httpd, which flannel's official image lacks. Imports it where a reset has removed it. */
    async imageWithServer(): Promise<string> {
        const script = `[[ ! -S /run/containerd/containerd.sock ]] || ctr --namespace k8s.io images import /opt/mirror/images/${busyboxImage}.tar`;
        // A stopped machine runs no pod.
        await Promise.allSettled((await this.machines()).map((machine) => this.onMachine(machine, script)));
        return busyboxImage;
    }

    /** `npm run status`, at normal CPU priority. Exits non-zero unless the cluster is healthy. */
    status(...flags: string[]): Promise<Finished> {
        return this.cli(["status", ...flags]).finished;
    }

    /** Runs a `pulumi-kubeadm` command on this stack, at normal CPU priority. */
    cli(args: readonly string[], input = ""): Command {
        return new Command(process.execPath, [bin, ...args], {
            environment: this.environment(),
            folder: project,
            input,
        });
    }

    /** `npm run reboot` or `npm run cis`. */
    command(name: "reboot" | "cis", ...args: string[]): Command {
        return this.atLowPriority(name, ...args);
    }

    /** `npm run backup`. Fetches an existing snapshot if one is named. Returns the local path. */
    async backup(...listed: readonly [] | readonly [string]): Promise<string> {
        return (await this.atLowPriority("backup", ...listed).succeeds()).trim();
    }

    get api(): ApiClient {
        return new ApiClient(join(this.folder, "kubeconfig"));
    }

    /** The name of a machine's container. */
    container(machine: string): string {
        return `pulumi-kubeadm-${this.stack}-${machine}`;
    }

    /** The names of all machines, including stopped ones. */
    async machines(): Promise<string[]> {
        const filter = `label=pulumi-kubeadm=pulumi-kubeadm-${this.stack}`;
        const names = await run("docker", ["ps", "--all", "--filter", filter, "--format", "{{.Names}}"]);
        return names
            .split("\n")
            .filter(Boolean)
            .map((name) => name.slice(this.container("").length))
            .sort();
    }

    /** Runs a script on a machine, not over SSH. */
    onMachine(machine: string, script: string): Promise<string> {
        const command = ["exec", "--interactive", this.container(machine), "bash", "-o", "errexit", "-s"];
        return run("docker", command, { input: script });
    }

    /** The arguments or environment of a program's newest process on a machine, one entry per line. */
    process(machine: string, program: string, what: "cmdline" | "environ" = "cmdline"): Promise<string> {
        return this.onMachine(machine, `tr '\\0' '\\n' <"/proc/$(pgrep --newest --exact ${program})/${what}"`);
    }

    /** Names of the nodes that are Ready, according to `npm run kubectl`. */
    async readyNodes(): Promise<string[]> {
        const condition = '{.status.conditions[?(@.type=="Ready")].status}';
        const template = `jsonpath={range .items[*]}{.metadata.name} ${condition}{"\\n"}{end}`;
        const lines = (await this.cli(["kubectl", "get", "nodes", "--output", template]).succeeds()).trim().split("\n");
        return lines.flatMap((line) => (line.endsWith(" True") ? line.split(" ", 1) : [])).sort();
    }

    /** "name status" of each etcd member, as listed by the member on `asSeenFrom`. */
    async etcdMembers(asSeenFrom = "control-plane-1"): Promise<string[]> {
        const pki = "/etc/kubernetes/pki/etcd";
        const flags = ["--cacert", `${pki}/ca.crt`, "--cert", `${pki}/server.crt`, "--key", `${pki}/server.key`];
        const exec = ["--namespace", "kube-system", "exec", `etcd-${asSeenFrom}`, "--", "etcdctl", ...flags];
        const lines = (await this.kubectl([...exec, "member", "list"])).trim().split("\n");
        // 1234abcd, started, control-plane-1, …
        return lines
            .map((line) => line.split(", "))
            .map(([, status, name]) => `${name ?? ""} ${status ?? ""}`)
            .sort();
    }

    /** How many logins and other connections each machine's sshd has recorded. */
    async sshConnections(): Promise<Record<string, number>> {
        const entries = (await this.machines()).map(async (machine) => {
            const lines = await this.onMachine(machine, "journalctl --unit ssh --output cat --no-pager");
            return [machine, lines.split("\n").filter((line) => /^(Accepted|Connection|Unable)/.test(line)).length];
        });
        return Object.fromEntries(await Promise.all(entries)) as Record<string, number>;
    }

    /** The process id of the engine that holds the stack's lock. */
    enginePid(): number | undefined {
        const folder = join(this.folder, "backend", ".pulumi", "locks", "organization", "pulumi-kubeadm", this.stack);
        try {
            const [lock] = readdirSync(folder);
            const { pid } = JSON.parse(readFileSync(join(folder, lock ?? ""), "utf8")) as { pid: number };
            return pid;
        } catch {
            return undefined;
        }
    }

    /** The environment of a user who selects this stack and has no Pulumi backend configured. */
    environment(): NodeJS.ProcessEnv {
        return {
            ...process.env,
            PULUMI_STACK: this.stack,
            PULUMI_HOME: join(temporary, "no-pulumi-home"),
            PULUMI_BACKEND_URL: undefined,
            PULUMI_ACCESS_TOKEN: undefined,
            PULUMI_CONFIG_PASSPHRASE: undefined,
            PULUMI_CONFIG_PASSPHRASE_FILE: undefined,
            // Enables --event-log.
            PULUMI_DEBUG_COMMANDS: "true",
            TMPDIR: temporary,
        };
    }

    /** The environment that lets any Pulumi program read this stack's outputs. */
    backendEnvironment(): NodeJS.ProcessEnv {
        return {
            ...this.environment(),
            PULUMI_HOME: join(cacheFolder(), "pulumi-home"),
            PULUMI_BACKEND_URL: `file://${join(this.folder, "backend")}`,
            PULUMI_CONFIG_PASSPHRASE_FILE: join(this.folder, "passphrase"),
        };
    }

    private engine(name: string, args: string[]): EngineRun {
        this.runs += 1;
        const events = new EventLog(join(temporary, `${this.stack}-${this.runs}.events`));
        const command = this.atLowPriority(name, ...args, "--event-log", events.file);
        const { settings } = this;
        const finished = command.finished.then((result) => {
            this.outputs.push(result.output);
            if (args[0] !== "preview") {
                this.applied = result.code === 0 ? settings : undefined;
            }
            return result;
        });
        return {
            events,
            finished,
            succeeds: async () => {
                await command.succeeds();
                return (await finished).output;
            },
            fails: async () => {
                const { code, output } = await finished;
                if (code === 0) {
                    throw new Error(`${name} ${args.join(" ")} should have failed and did not:\n${output}`);
                }
                return output;
            },
        };
    }

    private atLowPriority(name: string, ...args: string[]): Command {
        return new Command(join(__dirname, "low-priority.sh"), [process.execPath, bin, name, ...args], {
            environment: this.environment(),
            folder: project,
        });
    }
}
