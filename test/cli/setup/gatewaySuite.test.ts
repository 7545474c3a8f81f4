import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { gatewaySuite } from "../../../cli/setup/gatewaySuite";
import { Sandbox, stderrOf } from "./sandbox";

describe("the build of Gateway API's suite", () => {
    const sandbox = new Sandbox();
    const build = () => stderrOf(() => gatewaySuite({ mode: "online", reason: "" }, "hosts"));

    it("calls Go directly for remote nodes, on the module of the pinned version", async () => {
        sandbox.stub("go", "");

        await build();

        assert.ok(existsSync(`${/^-C (.*) build /.exec(sandbox.calls("go").join())?.[1] ?? ""}/main.go`));
    });

    it("says that it needs Go", async () => {
        process.env["PATH"] = sandbox.path;

        await assert.rejects(build(), /but go is not on PATH/);
    });
});
