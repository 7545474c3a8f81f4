import assert from "node:assert/strict";
import { readOptions } from "../../mirror/options";

describe("the options of npm run mirror", () => {
    it("take architectures as uname says them too", () => {
        assert.deepEqual(readOptions(["--architecture=x86_64", "--architecture=arm64"]).architectures, [
            "amd64",
            "arm64",
        ]);
    });

    for (const [given, expected] of Object.entries({
        "--architecture=s390x": /"s390x" is neither amd64 nor arm64/,
        "--from=/nowhere": /\/nowhere has no SHA256SUMS/,
        "--authfile=/nowhere": /there is no \/nowhere/,
        "--check --into=www": /--check asks the servers and adds nothing/,
    })) {
        it(`refuse ${given}`, () => {
            assert.throws(() => readOptions(given.split(" ")), expected);
        });
    }
});
