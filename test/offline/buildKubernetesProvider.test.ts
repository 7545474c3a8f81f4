import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { type FakeBuilder, fakeBuilder } from "../support/fakeBuilder";

const script = "offline/build-kubernetes-provider.sh";
const app = join(__dirname, "..", "..", "examples", "app", "package.json");

describe("build-kubernetes-provider.sh", () => {
    let builder: FakeBuilder;

    beforeEach(() => {
        builder = fakeBuilder();
    });

    afterEach(() => {
        builder.remove();
    });

    it("installs the plugin version that the example needs next to the toolchain's plugins", () => {
        const { dependencies } = JSON.parse(readFileSync(app, "utf8")) as { dependencies: Record<string, string> };

        const run = builder.run(script);

        assert.equal(run.status, 0, run.stderr);
        const folder = run.stdout.trim();
        assert.equal(basename(folder), `resource-kubernetes-v${dependencies["@pulumi/kubernetes"] ?? ""}`);
        assert.deepEqual(readdirSync(folder), ["pulumi-resource-kubernetes"]);
        assert.deepEqual(readdirSync(dirname(folder)), [
            "resource-command-v1.2.1",
            basename(folder),
            "resource-random-v4.21.2",
            "resource-tls-v5.6.1",
        ]);
    });

    it("rebuilds nothing on a second run", () => {
        const first = builder.run(script);
        builder.write("builds", "");

        const second = builder.run(script);

        assert.deepEqual([second.status, second.stdout, second.stderr], [0, first.stdout, ""]);
        assert.equal(builder.read("builds"), "");
    });

    it("is not built with the toolchain", () => {
        builder.run("offline/build-toolchain.sh");

        assert.deepEqual(builder.lines("builds"), ["command", "language-nodejs", "providers", "pulumi"]);
    });
});
