/* Runs the whole program under mocks, on the state and the cluster that an earlier run left. */
import assert from "node:assert/strict";
import { gunzipSync } from "node:zlib";
import * as pulumi from "@pulumi/pulumi";
import { resolveKnown } from "../../base/resolveOutputs";
import { nameInUrn, type Resources } from "../../components/changes/lastOutputs";
import program from "../../index";
import { clusterOutputs } from "./clusterOutputs";
import { type MockPulumi, mockPulumi } from "./mockPulumi";

/** Keys of the stack's configuration, in addition to one control plane and one worker. */
export type Settings = Readonly<Record<string, unknown>>;

/** What a completed update leaves in the state and in the cluster. */
export interface Deployment {
    readonly engine: MockPulumi;
    readonly outputs: Readonly<Record<string, unknown>>;
    readonly resources: Resources;
    /** The data of the ConfigMap pulumi-kubeadm-state. */
    readonly record: Readonly<Record<string, string>>;
}

/** The situation before an update. */
export interface Situation extends Partial<Omit<Deployment, "engine">> {
    /** The specs of the cluster's PersistentVolumes. */
    readonly volumes?: readonly object[];
    /** The API server's responses, by path. */
    readonly api?: Readonly<Record<string, object>>;
    /** The name of a resource that keeps its earlier outputs, as it does with `--exclude`. */
    readonly skipped?: string;
}

/** Runs an update to its end. */
export async function deploy(settings: Settings, situation: Situation = {}): Promise<Deployment> {
    const saved = new Map<string, Record<string, unknown>>();
    const engine = await mockStack(situation, saved);
    const outputs = await resolveKnown(await runProgram(settings));
    const resources = (await engine.resources()).map(
        ({ urn, type, name }) => [urn, { outputs: saved.get(`${type} ${name}`) ?? {} }] as const,
    );
    return { engine, outputs, resources: Object.fromEntries(resources), record: await recordOf(engine) };
}

/** Asserts that the program refuses an update before it registers any resource. */
export async function assertRefused(settings: Settings, situation: Situation, message: RegExp): Promise<void> {
    const engine = await mockStack(situation, new Map());

    const error = await runProgram(settings).then(() => "the update was accepted", String);
    // Waits for an accepted update, which would otherwise run on into the next test.
    const registered = await engine.resources();

    assert.match(error, message);
    assert.deepEqual(registered, []);
}

function mockStack(situation: Situation, saved: Map<string, Record<string, unknown>>): Promise<MockPulumi> {
    const { outputs = {}, resources = {}, skipped } = situation;
    const [, kept] = Object.entries(resources).find(([urn]) => nameInUrn(urn) === skipped) ?? [];
    return mockPulumi({
        outputs: (resource) => {
            const { type, name } = resource;
            const id = type.endsWith(":RandomId") ? { hex: "0a1b" } : {};
            const made = { ...id, ...clusterOutputs(resource), ...(name === skipped ? kept?.outputs : {}) };
            saved.set(`${type} ${name}`, { ...(resource.inputs as object), ...made });
            return made;
        },
        results: ({ token, inputs }) =>
            token === "command:local:run"
                ? { stdout: readCluster(innerScript(unpacked((inputs as { stdin: string }).stdin)), situation) }
                : { outputs: token.endsWith(":readStackOutputs") ? outputs : resources },
    });
}

/** What read-cluster.sh prints when it gets the values in `script`. */
function readCluster(script: string, { record, volumes = [], api = {} }: Situation): string {
    const paths = [...(/^API_PATHS=.*/m.exec(script)?.[0] ?? "").matchAll(/'([^']+)'/g)].map(([, path = ""]) => path);
    const nodes = ["control-plane-1", "worker-1", "worker-2"];
    const storage = [
        ...volumes.map((spec) => `volume ${JSON.stringify(spec)}`),
        ...nodes.map((name) => `node ${name} {"kubernetes.io/hostname":"${name}"}`),
    ];
    return [
        ...(record === undefined ? [] : [`record ${JSON.stringify(record)}`]),
        ...paths.map((path, index) => `path ${index} ${JSON.stringify(api[path] ?? { items: [] })}`),
        ...(script.includes("WITH_VOLUMES='true'") ? storage : []),
        "api live",
    ].join("\n");
}

async function runProgram(settings: Settings): ReturnType<typeof program> {
    const { stackTraceLimit } = Error;
    const entries = Object.entries<unknown>({ controlPlaneNodes: 1, workerNodes: 1, ...settings }).map(
        ([key, value]) => [`project:${key}`, typeof value === "string" ? value : JSON.stringify(value)] as const,
    );
    pulumi.runtime.setAllConfig(Object.fromEntries(entries));
    try {
        return await program();
    } finally {
        pulumi.runtime.setAllConfig({});
        Error.stackTraceLimit = stackTraceLimit;
    }
}

async function recordOf(engine: MockPulumi): Promise<Deployment["record"]> {
    const { stdin } = (await engine.resource("stack-state-record")).inputs;
    const script = innerScript(String(stdin));
    const [, manifest = ""] = /^MANIFEST='(.*)'$/m.exec(script) ?? assert.fail("the script has no manifest");
    return (JSON.parse(manifest) as { data: Deployment["record"] }).data;
}

/** The script that a local script passes on to a machine. */
function innerScript(script: string): string {
    return unpacked(/(?<=')H4sI[^']+/.exec(script)?.[0] ?? assert.fail("no script is passed on"));
}

function unpacked(text: string): string {
    return gunzipSync(Buffer.from(text, "base64")).toString();
}
