import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { LogRequest } from "@pulumi/pulumi/proto/engine_pb";
import { getEngine, resetOptions } from "@pulumi/pulumi/runtime/settings";
import { Engine } from "./support/engine";
import "./support/isolatedConnections";

// Gives each inline program its own settings. The SDK does not publish the type.
const { withLocalStorage } = createRequire(__filename)("@pulumi/pulumi/runtime/state") as {
    withLocalStorage: (run: () => void) => void;
};

describe("an inline program in these tests", () => {
    it("reaches an engine that reuses the port of a stopped one", async () => {
        const stopped = await Engine.start();
        stopped.stop();
        assert.match(String(await logFromNewProgram(stopped, "too late")), /ECONNREFUSED/);
        const engine = await Engine.start(stopped.address);

        const error = await logFromNewProgram(engine, "hello");
        engine.stop();

        assert.ifError(error);
        assert.deepEqual(engine.log, ["hello"]);
    });
});

function logFromNewProgram({ address }: Engine, message: string): Promise<Error | null> {
    return new Promise((resolve) => {
        withLocalStorage(() => {
            resetOptions("test", "test", 1, address, "", false, "");
            getEngine()?.log(new LogRequest().setMessage(message), resolve);
        });
    });
}
