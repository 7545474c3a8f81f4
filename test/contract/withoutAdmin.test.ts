import assert from "node:assert/strict";
import { join } from "node:path";
import { hostKeys, hostsOf } from "../support/hosts";
import { destroy, playMistakes, up } from "./support/mistakes";

const names = ["control-plane-1", "control-plane-2", "control-plane-3", "worker-1"];
const args = { virtualAddress: "10.0.0.100", hostsJumpHost: { host: "jump.example.com", hostKey: hostKeys[9] } };

describe("the component without an admin machine, under the real engine,", () => {
    const newOwner = playMistakes(
        { program: join(__dirname, "support/componentProgram"), first: { hosts: hostsOf(names), args }, second: {} },
        [],
    );

    it("replaces the server of its first control plane, and gives the other nodes' removals the new login", () => {
        const owner = newOwner();
        const hosts = { ...hostsOf(names), "control-plane-1": { address: "10.0.0.9", hostKey: hostKeys[8] } };

        owner.runs({ hosts, disk: "80", rebuild: "control-plane-1" }, ["up", "--yes"]);

        const log = owner.stack.log().filter((line) => / server-|-(admit|init|apply|declare)$/.test(line));
        assert.deepEqual(log.slice(0, 3), [
            "end Command dev-control-plane-1-admit",
            "end Command server-control-plane-1",
            "make Command server-control-plane-1",
        ]);
        assert.deepEqual(log.slice(3).sort(), [
            ...names.slice(1).map((name) => `change Command dev-${name}-admit`),
            "make Command dev-control-plane-1-admit",
        ]);
        owner.runs({}, [...up, "--expect-no-changes"]);
    });

    it("checks its state first in a destroy, and drains no node", () => {
        const owner = newOwner();

        owner.runs({}, destroy);

        assert.equal(owner.stack.log()[0], "end Command dev-state-record");
        assert.doesNotMatch(owner.stack.log().join(), /-admit/);
    });
});
