import assert from "node:assert/strict";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as pulumi from "@pulumi/pulumi";
import { nameInUrn, type Resources } from "../../components/changes/lastOutputs";
import { componentType } from "../../components/kubeadmCluster/findInState";
import { awsOutputs } from "./awsOutputs";
import { type MockPulumi, mockPulumi, type RegisteredResource, valueOf } from "./mockPulumi";
import { answerLocalRun, createSimulatedCluster, runOnSimulatedCluster } from "./simulatedCluster";

type Values = Readonly<Record<string, unknown>>;

/** Declares a cluster from its settings. Returns the outputs of the stack, or of the stack's KubeadmCluster. */
export type Program = (settings: Values) => Promise<Values>;

/** What an update leaves for the next one. */
export interface State {
    readonly outputs: Values;
    readonly resources: Resources;
}

/**
 * A stack under mocks whose updates read the state of the one before, and query a simulated cluster. There is no
 * engine, so nothing is compared, replaced or deleted.
 */
export class MockStack {
    state: State = { outputs: {}, resources: {} };
    private readonly cluster = mkdtempSync(join(tmpdir(), "mock-stack-"));

    constructor(
        private readonly program: Program,
        private settings: Values,
    ) {
        createSimulatedCluster(this.cluster);
    }

    /** A stack with the same state and settings, on a cluster of its own with the same record of that state. */
    copy(): MockStack {
        const copy = new MockStack(this.program, this.settings);
        copy.state = this.state;
        copy.simulate("record", this.read("record"));
        return copy;
    }

    /** A file of the simulated cluster, whose folder is also the project's. Undefined if it does not exist. */
    read(file: string): string | undefined {
        return existsSync(join(this.cluster, file)) ? readFileSync(join(this.cluster, file), "utf8") : undefined;
    }

    /** Writes or removes a file of the simulated cluster; see simulatedCluster.ts. */
    simulate(file: string, text: string | undefined): void {
        rmSync(join(this.cluster, file), { force: true });
        if (text !== undefined) {
            writeFileSync(join(this.cluster, file), text);
        }
    }

    /**
     * Edits the settings and runs an update, which must succeed. Undefined removes a key. The resource named `skipped`
     * keeps its outputs, as with `--exclude`. With `fails`, it only echoes its inputs, as with `--continue-on-error`.
     */
    async up(edit: Values = {}, skipped?: string, fails = false): Promise<readonly RegisteredResource[]> {
        const saved = new Map<string, Values>();
        const engine = await this.engine(saved, skipped, fails);
        const outputs = await valueOf(pulumi.output(await this.run(edit)));
        const registered = await engine.resources();
        const resources = registered.map((resource) => {
            const { type, name } = resource;
            const urn = `urn:pulumi:stack::project::${qualifiedType(resource, registered)}::${name}`;
            return [urn, { outputs: type === componentType ? outputs : (saved.get(`${type} ${name}`) ?? {}) }] as const;
        });
        const isComponent = registered.some(({ type }) => type === componentType);
        this.state = { outputs: isComponent ? {} : outputs, resources: Object.fromEntries(resources) };
        return registered;
    }

    /** Asserts that the program refuses an edit before it registers any part of the cluster. */
    async refuses(edit: Values, refusal: RegExp, { afterClaim = false } = {}): Promise<void> {
        const saved = new Map<string, Values>();
        const engine = await this.engine(saved);

        await assert.rejects(this.run(edit), refusal);

        const registered = (await engine.resources()).filter(
            ({ type, urn }) => type !== componentType && !(afterClaim && urn.includes(":UpdateClaim")),
        );
        assert.deepEqual(
            registered.map(({ name }) => name),
            [],
        );
        // A claim stays in the state.
        const resources = Object.entries(this.state.resources).map(([urn, last]) => {
            const outputs = saved.get(`pulumi:index:Stash ${nameInUrn(urn)}`);
            return [urn, outputs === undefined ? last : { outputs }] as const;
        });
        this.state = { ...this.state, resources: Object.fromEntries(resources) };
    }

    remove(): void {
        rmSync(this.cluster, { recursive: true });
    }

    private run(edit: Values): Promise<Values> {
        const entries = Object.entries({ ...this.settings, ...edit });
        this.settings = Object.fromEntries(entries.filter(([, value]) => value !== undefined));
        // The program saves snapshots below its working directory.
        const project = process.cwd();
        process.chdir(this.cluster);
        return this.program(this.settings).finally(() => {
            process.chdir(project);
        });
    }

    /** Mocks the engine. It puts the outputs of each resource into `saved`, by type and name. */
    private engine(saved: Map<string, Values>, skipped?: string, fails = false): Promise<MockPulumi> {
        const last = new Map(
            Object.entries(this.state.resources).map(([urn, { outputs }]) => [nameInUrn(urn), outputs]),
        );
        return mockPulumi({
            outputs: (resource) => {
                const { type, name, inputs } = resource as { type: string; name: string; inputs: Values };
                const kept = last.get(name);
                if (name === skipped) {
                    saved.set(`${type} ${name}`, kept ?? {});
                    return fails ? {} : { ...kept };
                }
                const outputs = {
                    ...awsOutputs(resource),
                    ...(type.endsWith(":RandomId") ? { hex: "0123456789abcdef" } : {}),
                };
                saved.set(`${type} ${name}`, { ...inputs, ...outputs });
                if (name.endsWith("-state-record")) {
                    // By its last step, an update has brought the API back. The script would wait for that.
                    this.simulate("error", undefined);
                    runOnSimulatedCluster(this.cluster, inputs["stdin"], "update");
                }
                return outputs;
            },
            results: ({ token, inputs }) => {
                switch (token) {
                    case "pulumi:pulumi:readStackOutputs":
                        return { outputs: this.state.outputs };
                    case "pulumi:pulumi:readStackResourceOutputs":
                        return { outputs: this.state.resources };
                    default:
                        assert.equal(token, "command:local:run");
                        return answerLocalRun(this.cluster, inputs);
                }
            },
        });
    }
}

/** The types of a resource and of all its ancestors, as in the engine's URNs. Those of mocks have only the parent's. */
function qualifiedType({ type, parent }: RegisteredResource, all: readonly RegisteredResource[]): string {
    const above = all.find(({ urn }) => urn === parent);
    return above === undefined ? type : `${qualifiedType(above, all)}$${type}`;
}

/** Something that an operator does by mistake. */
export interface Mistake {
    readonly title: string;
    /** Sets up the situation before the mistake. `outdated` is the state from before the last update. */
    readonly given?: (stack: MockStack, outdated: State) => unknown;
    readonly edit?: Values;
    readonly refusal: RegExp;
    /** Checks that the documented remedy works. */
    readonly wayOut?: (stack: MockStack) => Promise<unknown>;
}

/** Declares a test for each mistake, on a cluster that was created with `settings` and then protected. */
export function refusesAll(program: Program, settings: Values, mistakes: readonly Mistake[]): void {
    let original: MockStack;
    let outdated: State;

    before(async () => {
        original = new MockStack(program, settings);
        await original.up();
        outdated = original.state;
        await original.up({ deletionProtection: true });
    });

    after(() => {
        original.remove();
    });

    for (const { title, given, edit = {}, refusal, wayOut } of mistakes) {
        it(`refuses ${title}`, async () => {
            const stack = original.copy();
            try {
                await given?.(stack, outdated);

                await stack.refuses(edit, refusal);

                await wayOut?.(stack);
            } finally {
                stack.remove();
            }
        });
    }
}

/** For `given`: writes a file of the simulated cluster. */
export function simulate(file: string, text: string): (stack: MockStack) => void {
    return (stack) => {
        stack.simulate(file, text);
    };
}

/** For `given`: the operator has an old copy of the state. */
export function useOutdatedState(stack: MockStack, outdated: State): void {
    stack.state = outdated;
}
