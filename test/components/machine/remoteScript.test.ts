import assert from "node:assert/strict";
import * as pulumi from "@pulumi/pulumi";
import { packWithIntent } from "../../../components/machine/intent";
import { trackSteps } from "../../../components/machine/receipts";
import { keepUnchangedSteps } from "../../../components/machine/unchangedSteps";
import { RemoteScript, type RemoteScriptArgs } from "../../../components/machine/remoteScript";
import { Script } from "../../../components/machine/script";
import { type MockPulumi, mockPulumi } from "../../support/mockPulumi";

const script = new Script("components/cluster/declare.sh", "kubectl.sh");
const connection = { host: "10.0.0.5", user: "admin", privateKey: "key", hostKey: "ssh-ed25519 AAAA" };
const values = {
    NODE: "the cluster",
    POOLS: ["control-plane 3 1"],
    NAMES: [],
    PLACES: ["control-plane-1"],
    NETWORKING: [],
    KUBECONFIG_TEXT: "kind: Config",
};

describe("RemoteScript", () => {
    let engine: MockPulumi;

    beforeEach(async () => {
        engine = await mockPulumi();
    });

    it("keeps the script and its values out of its command lines", async () => {
        new RemoteScript("step", args({ onUpdate: "run", onDelete: "run" }), {});

        const { inputs } = await engine.resource("step");
        assert.equal(
            inputs.create,
            "base64 --decode | gunzip | sudo --non-interactive timeout --kill-after=10 300 bash -s -- create",
        );
        assert.equal(
            inputs.update,
            "base64 --decode | gunzip | sudo --non-interactive timeout --kill-after=10 300 bash -s -- update",
        );
        assert.equal(
            inputs.delete,
            "base64 --decode | gunzip | sudo --non-interactive timeout --kill-after=10 300 bash -s -- delete",
        );
    });

    it("only discards stdin on update if onUpdate is `nothing`", async () => {
        new RemoteScript("step", args({ onUpdate: "nothing" }), {});

        assert.equal((await engine.resource("step")).inputs.update, "cat >/dev/null");
    });

    it("does nothing on delete by default", async () => {
        new RemoteScript("step", args(), {});

        assert.equal("delete" in (await engine.resource("step")).inputs, false);
    });

    it("sends the script and its values on stdin, as a secret", async () => {
        new RemoteScript("step", args(), {});

        const step = await engine.resource("step");
        assert.equal(
            step.inputs.stdin,
            `# intent ${script.intent(values)}\n${script.with("clip-errors.sh").render(values)}`,
        );
        assert.equal(step.isSecret("stdin"), true);
    });

    it("accepts Pulumi outputs as values", async () => {
        const kubeconfig = pulumi.secret("a secret");

        new RemoteScript("step", args({ values: { ...values, KUBECONFIG_TEXT: kubeconfig } }), {});

        const { stdin } = (await engine.resource("step")).inputs;
        assert.ok(
            String(stdin).endsWith(script.with("clip-errors.sh").render({ ...values, KUBECONFIG_TEXT: "a secret" })),
        );
    });

    it("passes the pinned host key on", async () => {
        new RemoteScript("step", args(), {});

        assert.deepEqual((await engine.resource("step")).inputs.connection, {
            ...connection,
            // The defaults of @pulumi/command.
            port: 22,
            dialErrorLimit: 10,
            perDialTimeout: 15,
        });
    });

    it("is deleted and then recreated when its machine is replaced", async () => {
        new RemoteScript("step", args({ identity: pulumi.output("container-1") }), {});

        const step = await engine.resource("step");
        assert.deepEqual(step.inputs.triggers, ["container-1"]);
        assert.equal(step.options.deleteBeforeReplace, true);
    });

    const anew: { title: string; given: Partial<RemoteScriptArgs>; expected: boolean }[] = [
        { title: "is replaced, so that it reruns until it succeeds", given: {}, expected: true },
        { title: "is not replaced if it does nothing on update", given: { onUpdate: "nothing" }, expected: false },
        { title: "is updated in place if it does nothing on create", given: { onCreate: "nothing" }, expected: false },
        {
            title: "is updated in place if replacing it would run its delete action",
            given: { onDelete: "run" },
            expected: false,
        },
    ];

    for (const { title, given, expected } of anew) {
        it(`when its values change, ${title}`, async () => {
            new RemoteScript("step", args({ surges: true, ...given }), {});

            const { options } = await engine.resource("step");
            assert.equal(options.replaceOnChanges.includes("stdin"), expected);
            assert.equal(options.deleteBeforeReplace, expected);
        });
    }

    it("runs again whenever the step in `follows` runs", async () => {
        const other = new RemoteScript("other", args(), {});
        new RemoteScript("step", args({ identity: "container-1", follows: other }), {});

        assert.deepEqual((await engine.resource("step")).inputs.triggers, ["container-1", "other-id"]);
        assert.deepEqual((await engine.resource("step")).options.dependsOn, [(await engine.resource("other")).urn]);
    });

    it("has no triggers by default", async () => {
        new RemoteScript("step", args(), {});

        assert.deepEqual((await engine.resource("step")).inputs.triggers, []);
    });

    it("does not send the output of its last run", async () => {
        new RemoteScript("step", args(), {});

        assert.equal((await engine.resource("step")).inputs.addPreviousOutputInEnv, false);
    });

    it("passes on its resource options", async () => {
        const other = new RemoteScript("other", args(), {});
        new RemoteScript("step", args(), { deletedWith: other, dependsOn: other });

        const { urn } = await engine.resource("other");
        const { options } = await engine.resource("step");
        assert.deepEqual([options.deletedWith, options.dependsOn], [urn, [urn]]);
    });

    it("fails immediately if a value is missing", () => {
        const { NODE } = values;

        assert.throws(() => new RemoteScript("step", args({ values: { NODE } }), {}), {
            message: "declare.sh needs a value for KUBECONFIG_TEXT, POOLS, PLACES, NETWORKING, NAMES",
        });
    });
});

describe("a RemoteScript whose text has changed since its last run", () => {
    const older = Object.assign(script.with(), { text: ": older text\n" });
    const olderRun = () => packWithIntent(older, values);

    /** Declares the step. If `isSkipped`, Pulumi returns the outputs of the last run, as it does with `--target`. */
    async function declare(given: Partial<RemoteScriptArgs>, isSkipped = false) {
        const last = { stdin: olderRun(), triggers: ["machine 1"] };
        const engine = await mockPulumi({ outputs: () => ({ stdout: "", ...(isSkipped ? last : {}) }) });
        const keep = keepUnchangedSteps({
            "urn:pulumi:stack::project::command:remote:Command::step": { outputs: last },
        });
        const steps = trackSteps();
        new RemoteScript("step", args({ identity: "machine 1", ...given }), {
            transformations: [keep, steps.transformation],
        });
        const step = await engine.resource("step");
        const isKept = String(step.inputs.stdin).includes("older text");
        return { isKept, isSecret: step.isSecret("stdin"), allRan: await steps.allRan() };
    }

    it("keeps its stored stdin, as a secret, and counts as having run", async () => {
        assert.deepEqual(await declare({}), { isKept: true, isSecret: true, allRan: true });
    });

    for (const [title, given] of [
        ["a changed value", { values: { ...values, POOLS: [] } }],
        ["another machine", { identity: pulumi.output("machine 2") }],
        ["a delete script, which Pulumi runs from the state", { onDelete: "run" }],
    ] as const) {
        it(`gets the current text with ${title}`, async () => {
            assert.deepEqual(await declare(given), { isKept: false, isSecret: true, allRan: true });
        });
    }

    it("does not count as having run if Pulumi skipped a changed value", async () => {
        assert.equal((await declare({ values: { ...values, POOLS: [] } }, true)).allRan, false);
    });
});

function args(given: Partial<RemoteScriptArgs> = {}): RemoteScriptArgs {
    return { connection, script, values, limitSeconds: 300, onUpdate: "run", ...given };
}
