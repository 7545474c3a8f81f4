import assert from "node:assert/strict";
import { Command } from "commander";
import { mirrorCommand } from "../../../../cli/commands/mirror/command";
import { type Options, readOptions } from "../../../../cli/commands/mirror/options";

function optionsOf(line: string): Options {
    const command = new Command().exitOverride();
    mirrorCommand.configure(command);
    return readOptions(command.parse(line.split(" "), { from: "user" }).opts());
}

describe("the options of npm run mirror", () => {
    it("accept uname's architecture names too", () => {
        assert.deepEqual(optionsOf("--architecture=x86_64 --architecture=arm64").architectures, ["amd64", "arm64"]);
    });

    for (const [given, expected] of Object.entries({
        "--architecture=s390x": /"s390x" is neither amd64 nor arm64/,
        "--from=/nowhere": /\/nowhere has no SHA256SUMS/,
        "--authfile=/nowhere": /\/nowhere does not exist/,
        "--check --into=www": /--check only queries the mirrors and adds nothing/,
    })) {
        it(`refuse ${given}`, () => {
            assert.throws(() => optionsOf(given), expected);
        });
    }
});
