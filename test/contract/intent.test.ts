import assert from "node:assert/strict";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { pendingChanges } from "../../cli/commands/repair/pendingChanges";
import { nameOf, type Preview, readPreview } from "../../cli/review/preview";
import { intentOnlyEnvironment, replaceEnvironment } from "../../components/machine/intent";
import { scriptPath } from "../support/programScripts";
import { newWords, rewordedProgram } from "../support/rewordedProgram";
import { requireEngine } from "./support/requireEngine";
import { StandInStack } from "./support/standInStack";

const config = {
    platform: "aws",
    controlPlaneNodes: 1,
    workerNodes: 1,
    awsZones: ["eu-central-1a"],
    awsAllowedCidrs: ["203.0.113.7/32"],
    workerPools: { batch: { autoscaling: { min: 1, max: 3 } } },
};

describe("a release that rewords every script @ci", () => {
    let stack: StandInStack | undefined;
    let program = "";
    const running = (): StandInStack => stack ?? assert.fail("there is no stack");

    before(function () {
        requireEngine(this);
        program = rewordedProgram();
        stack = new StandInStack(["aws", "command"]);
        stack.honorReplaceOnChanges();
        stack.up(config);
        stack.program = program;
    });

    after(() => {
        if (stack !== undefined) {
            stack.remove();
            rmSync(program, { recursive: true });
        }
    });

    it("only stores the new delete scripts, and is recorded as deployed", () => {
        const { status, stdout } = running().withConfig(config, "up", "--yes", "--skip-preview");

        assert.equal(status, 0, stdout);
        assert.doesNotMatch(stdout, /were skipped/);
        assert.deepEqual(running().log().sort(), [
            "change Command control-plane-1-admit",
            "change Command dev-state-record",
            "end Command dev-worker-scripts",
            "make Command dev-worker-scripts",
        ]);
    });

    it("reruns only the step whose revision it raises, with the new text", () => {
        const file = join(program, scriptPath("declare.sh"));
        const text = readFileSync(file, "utf8");
        writeFileSync(file, `${text.replace(/^# Revision: .*\n/m, "")}# Revision: 99\n`);
        const preview = readPreview(running().preview(config));
        writeFileSync(file, text);

        assert.deepEqual(changedNames(preview), ["dev-declare"]);
        assert.ok(decodedInput(preview, "dev-declare", "stdin").includes(newWords));
    });

    it("sends a changed value with the new text, to control planes and to the pool", () => {
        const preview = readPreview(running().preview({ ...config, kubelet: { maxPods: 57 } }));

        const settle = decodedInput(preview, "control-plane-1-settle", "stdin");
        assert.ok(settle.includes("maxPods: 57") && settle.includes(newWords));
        assert.ok(decodedInput(preview, "batch", "userData").includes(newWords));
        assert.ok(changedNames(preview).includes("worker-rollout"));
        assert.ok(!changedNames(preview).includes("control-plane-1-prepare"));
        assert.ok(pendingChanges(preview).includes("control-plane-1-settle"));
    });

    it("runs the new text in a repair, which can be repeated after an interruption", () => {
        const flags = ["--replace", "**::control-plane-1-settle"];
        withEnvironment(replaceEnvironment(flags), () => {
            const preview = readPreview(running().preview(config, ...flags));
            assert.ok(decodedInput(preview, "control-plane-1-settle", "stdin").includes(newWords));
            running().upAndFail(config, "end Command control-plane-1-membership", ...flags);
        });

        withEnvironment(intentOnlyEnvironment, () => {
            const preview = readPreview(running().preview(config));
            assert.ok(changedNames(preview).includes("control-plane-1-membership"));
            assert.deepEqual(pendingChanges(preview), []);
        });
    });
});

function withEnvironment(variables: Readonly<Record<string, string>>, run: () => void): void {
    const before = process.env;
    process.env = { ...before, ...variables };
    try {
        run();
    } finally {
        process.env = before;
    }
}

function changedNames({ steps }: Preview): string[] {
    return [...new Set(steps.filter(({ op }) => !["same", "read"].includes(op)).map(({ urn }) => nameOf(urn)))];
}

/** The planned value of an input that holds a compressed script. */
function decodedInput({ plan }: Preview, name: string, input: string): string {
    const planned = Object.entries(plan?.resourcePlans ?? {})
        .filter(([urn]) => nameOf(urn) === name)
        .map(([, { goal }]) => goal?.inputDiff as Partial<Record<"adds" | "updates", Record<string, unknown>>>)
        .map(({ adds, updates }) => ({ ...adds, ...updates })[input]);
    const [packed] = /H4sI[\w+/=]+/.exec(JSON.stringify(planned)) ?? assert.fail(`${name} gets no new ${input}`);
    return gunzipSync(Buffer.from(packed, "base64")).toString();
}
