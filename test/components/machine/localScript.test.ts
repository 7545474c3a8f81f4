import assert from "node:assert/strict";
import * as pulumi from "@pulumi/pulumi";
import { LocalScript, type LocalScriptArgs } from "../../../components/machine/localScript";
import { Script } from "../../../components/machine/script";
import { type MockPulumi, mockPulumi } from "../../support/mockPulumi";

const script = new Script("components/platforms/local/local-network.sh");

describe("LocalScript", () => {
    let engine: MockPulumi;

    beforeEach(async () => {
        engine = await mockPulumi();
    });

    it("creates and deletes with the same script, and does nothing on update", async () => {
        new LocalScript("network", args(), {});

        const { inputs } = await engine.resource("network");
        assert.equal(inputs.create, "base64 --decode | gunzip | bash -s -- create");
        assert.equal(inputs.update, "cat >/dev/null");
        assert.equal(inputs.delete, "base64 --decode | gunzip | bash -s -- delete");
    });

    it("sends the script and its values on stdin, as a secret", async () => {
        new LocalScript("network", args(), {});

        const network = await engine.resource("network");
        assert.equal(network.inputs.stdin, script.render(values));
        assert.equal(network.isSecret("stdin"), true);
    });

    it("is deleted and then recreated when a trigger changes", async () => {
        new LocalScript("network", args({ triggers: [values.SUBNET, pulumi.output("later")] }), {});

        const network = await engine.resource("network");
        assert.deepEqual(network.inputs.triggers, ["10.0.0.0/24", "later"]);
        assert.equal(network.options.deleteBeforeReplace, true);
    });

    it("ignores changes to its commands and stdin", async () => {
        new LocalScript("network", args(), {});

        const { options } = await engine.resource("network");
        assert.deepEqual(options.ignoreChanges, ["create", "update", "delete", "stdin"]);
    });

    it("runs again when its values change, if onUpdate is `run`", async () => {
        new LocalScript("network", args({ onUpdate: "run" }), {});

        const { inputs, options } = await engine.resource("network");
        assert.equal(inputs.update, "base64 --decode | gunzip | bash -s -- update");
        assert.deepEqual(options.ignoreChanges, []);
    });

    it("logs only stderr, because stdout carries data", async () => {
        new LocalScript("network", args(), {});

        assert.equal((await engine.resource("network")).inputs.logging, "stderr");
    });

    it("fails immediately if the script does not declare a value", () => {
        assert.throws(() => new LocalScript("network", args({ values: { ...values, GATEWAY: "10.0.0.1" } }), {}), {
            message: "local-network.sh does not declare GATEWAY",
        });
    });
});

const values = { NODE: "dev", SUBNET: "10.0.0.0/24", INTERNET: false, IPV6_SUBNET: "", CLUSTER: "dev" };

function args(given: Partial<LocalScriptArgs> = {}): LocalScriptArgs {
    return { script, values, triggers: [values.SUBNET], ...given };
}
