import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { requireEngine } from "./support/requireEngine";
import { StandInStack } from "./support/standInStack";

const config = { controlPlaneNodes: 1, workerNodes: 1 };

describe("an update with a saved plan", () => {
    let stack: StandInStack | undefined;
    let folder = "";

    before(function () {
        requireEngine(this);
        folder = mkdtempSync(join(tmpdir(), "plan-"));
        stack = new StandInStack();
    });

    after(() => {
        stack?.remove();
        rmSync(folder, { recursive: true, force: true });
    });

    it("is refused before any step of a new cluster @ci", () => {
        assert.match(withPlan({}).stdout, /cannot follow a plan/);
        assert.deepEqual(stack?.log(), []);
    });

    it("is accepted only while the cluster does not change", () => {
        stack?.up(config);

        const unchanged = withPlan({});

        assert.equal(unchanged.status, 0, unchanged.stdout);
        assert.match(withPlan({ workerNodes: 2 }).stdout, /cannot follow a plan/);
        assert.deepEqual(stack?.log(), []);
    });

    function withPlan(edit: object) {
        const [edited, plan] = [{ ...config, ...edit }, join(folder, "plan.json")];
        assert.equal(stack?.withConfig(edited, "preview", `--save-plan=${plan}`).status, 0);
        return stack.withConfig(edited, "up", "--yes", "--skip-preview", "--suppress-outputs", "--plan", plan);
    }
});
