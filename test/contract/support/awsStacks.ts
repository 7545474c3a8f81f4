import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { LocalWorkspace, type PulumiFn, type Stack } from "@pulumi/pulumi/automation";
import { parse } from "yaml";
import { textsOf } from "../../support/configOf";
import "../../support/withoutStackTraces";
import { removeSavedSnapshot } from "../../support/simulatedCluster";
import { engineEnvironment } from "./engineEnvironment";
import "./isolatedConnections";
import { standInLog } from "./standInPlugins";

const project = join(__dirname, "../../..");

/** A temporary backend for stacks on platform aws, with stand-in plugins that only log their operations. */
export class AwsStacks {
    private readonly folder = mkdtempSync(join(tmpdir(), "aws-stacks-"));
    private readonly environment: Readonly<Record<string, string>>;

    /** `plugins` are replaced by stand-ins. */
    constructor(plugins: readonly string[]) {
        this.environment = engineEnvironment(this.folder, plugins);
        this.publish("ami-1");
    }

    /** A stack with the configuration of an example, without its deletion protection. */
    async make(name: string, example: string, program: PulumiFn): Promise<Stack> {
        // A new stack has a new cluster.
        rmSync(join(this.folder, "cluster", "record"), { force: true });
        rmSync(join(this.folder, "cluster", "lock"), { force: true });
        const file = join(project, `Pulumi.${example}.yaml`);
        const { config } = parse(readFileSync(file, "utf8")) as { readonly config: Readonly<Record<string, unknown>> };
        const stack = await LocalWorkspace.createOrSelectStack(
            { stackName: name, projectName: "pulumi-kubeadm", program },
            {
                workDir: mkdtempSync(join(this.folder, "work-")),
                envVars: { ...this.environment },
            },
        );
        const values = Object.entries(textsOf({ ...config, "pulumi-kubeadm:deletionProtection": false })).map(
            ([key, value]) => [key, { value }] as const,
        );
        await stack.setAllConfig(Object.fromEntries(values));
        // After each update, the SDK decrypts the outputs and the history. Each derives a key from the passphrase, which
        // together takes a quarter of the update's time. Tests that need outputs call `workspace.stackOutputs`.
        stack.outputs = () => Promise.resolve({});
        const info = stack.info.bind(stack);
        stack.info = () => info(false);
        return stack;
    }

    /** The content of a stack's state file. */
    stateOf(name: string): string {
        return readFileSync(join(this.folder, `state/.pulumi/stacks/pulumi-kubeadm/${name}.json`), "utf8");
    }

    /** Sets the AMI that every lookup of the newest image returns. */
    publish(image: string): void {
        writeFileSync(join(this.folder, "image"), image);
    }

    /** Runs an update and returns the stand-ins' log: lines such as "make Instance machines-worker-1". */
    async up(stack: Stack): Promise<string[]> {
        writeFileSync(join(this.folder, "log"), "");
        await stack.up();
        // Every edit ends with this step; mistakes.test.ts covers it.
        return standInLog(this.folder).filter((line) => !/^change .*-state-record$/.test(line));
    }

    /** Like `up`, but kills the engine when this line is logged. */
    async upAndKill(stack: Stack, line: string): Promise<string[]> {
        writeFileSync(join(this.folder, "log"), "");
        writeFileSync(join(this.folder, "kill"), line);
        stack.workspace.envVars.PULUMI_SKIP_CHECKPOINTS = "false";
        const hasEnded = await stack.up().then(
            () => true,
            () => false,
        );
        stack.workspace.envVars.PULUMI_SKIP_CHECKPOINTS = "true";
        if (hasEnded) {
            throw new Error(`the update ended and never came to: ${line}`);
        }
        await stack.cancel();
        return standInLog(this.folder);
    }

    remove(): void {
        removeSavedSnapshot(join(this.folder, "cluster"));
        rmSync(this.folder, { recursive: true, force: true });
    }
}
