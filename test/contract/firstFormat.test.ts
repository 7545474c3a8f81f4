import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { EventLog } from "../e2e/support/events";
import { programOfFirstFormat } from "../support/firstFormat";
import { requireEngine } from "./support/requireEngine";
import { StandInStack } from "./support/standInStack";

describe("a stack with format 1 of the state", () => {
    it("keeps its machines, keys and nodes in one update, after which there is nothing to do", function () {
        requireEngine(this);
        const earlier = programOfFirstFormat(this);
        const stack = new StandInStack();
        const { program } = stack;
        try {
            stack.program = earlier;
            stack.up({});
            stack.program = program;

            const steps = new EventLog(stack.up({})).steps();

            assert.ok(steps.some(({ op, name }) => op === "create" && name === "dev-pki-encryption-seed"));
            assert.deepEqual(
                steps.filter(({ op }) => /delete|replace/.test(op)),
                [],
            );
            assert.deepEqual(new EventLog(stack.up({})).work(), []);
        } finally {
            stack.remove();
            rmSync(earlier, { recursive: true });
        }
    });
});
