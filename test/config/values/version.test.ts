import assert from "node:assert/strict";
import { compareVersions } from "../../../config/values/version";

describe("compareVersions", () => {
    it("orders numerically, with release candidates before their release", () => {
        const ordered = [
            "1.37",
            "1.37.0",
            "1.37.9",
            "1.37.10",
            "1.38",
            "1.38.0-rc.2",
            "1.38.0-rc.10",
            "1.38.0",
            "1.38.1",
        ];

        assert.deepEqual([...ordered].reverse().sort(compareVersions), ordered);
    });
});
