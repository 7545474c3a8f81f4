import { mkdtempSync, readFileSync, rmSync, statSync, watch, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { Copy } from "../commands";
import { type Load, SimulatedMachines } from "./machines";

type Config = Readonly<Record<string, unknown>>;

export interface Update extends Load {
    /** How often the engine wrote the state. */
    readonly writes: number;
    /** The sum of those writes, without their `.bak` copies. */
    readonly bytes: number;
    readonly seconds: number;
}

const name = "bench";
const up = ["up", "--yes", "--skip-preview", "--suppress-outputs", "--skip-plugin-pre-install"];
// The subnet is the one that sizes.sh routes.
const baseConfig = { controlPlaneNodes: 3, localSubnet: "172.30.76.0/22", podSubnet: "10.244.0.0/14" };

/** A stack of platform `local` under the real engine, with a folder as its backend and with simulated machines. */
export class SimulatedStack {
    private readonly folder: string;
    private readonly stateFile: string;
    private readonly machines: SimulatedMachines;

    private constructor(private readonly copy: Copy) {
        this.folder = mkdtempSync(`${copy.folder}-stack-`);
        this.stateFile = join(this.folder, ".pulumi/stacks/pulumi-kubeadm", `${name}.json`);
        this.machines = new SimulatedMachines(this.folder);
    }

    /** Runs `work` on a new, empty stack of the program in this folder. */
    static async use(program: string, work: (stack: SimulatedStack) => Promise<void>): Promise<void> {
        const stack = new SimulatedStack(new Copy(program, name));
        try {
            writeFileSync(join(program, `Pulumi.${name}.yaml`), "config: {}\n");
            await stack.pulumi(baseConfig, ["stack", "init", name]);
            await work(stack);
        } finally {
            stack.machines.stop();
            rmSync(stack.folder, { recursive: true });
        }
    }

    async up(config: Config, flags: readonly string[] = []): Promise<Update> {
        const written = { writes: 0, bytes: 0 };
        // The backend renames each new state into place.
        const watcher = watch(dirname(this.stateFile), (event, file) => {
            if (event === "rename" && file === basename(this.stateFile)) {
                written.writes += 1;
                written.bytes += statSync(this.stateFile).size;
            }
        });
        const started = performance.now();
        try {
            const load = await this.machines.loadOf(() => this.pulumi(config, [...up, ...flags]));
            return { ...written, ...load, seconds: (performance.now() - started) / 1000 };
        } finally {
            watcher.close();
        }
    }

    /** Sets up a cluster whose creation is not measured. */
    async upWithoutCheckpoints(config: Config): Promise<void> {
        await this.pulumi(config, up, true);
    }

    preview(config: Config, flags: readonly string[]): Promise<string> {
        // The number of progress lines depends on the computer's speed.
        return this.pulumi(config, ["preview", "--suppress-progress", "--skip-plugin-pre-install", ...flags]);
    }

    state(): { readonly resources: number; readonly bytes: number } {
        const content = readFileSync(this.stateFile);
        const { checkpoint } = JSON.parse(content.toString()) as { checkpoint: { latest: { resources: unknown[] } } };
        return { resources: checkpoint.latest.resources.length, bytes: content.length };
    }

    private pulumi(config: Config, args: readonly string[], skipsCheckpoints = false): Promise<string> {
        const variables = [
            `SIMULATED=${this.folder}`,
            `PULUMI_BACKEND_URL=file://${this.folder}?metadata=skip`,
            `PULUMI_SKIP_CHECKPOINTS=${String(skipsCheckpoints)}`,
        ];
        this.copy.configure(config);
        return this.copy.run(["env", ...variables, "pulumi", "--cwd", this.copy.folder, ...args]);
    }
}
