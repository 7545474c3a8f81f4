import assert from "node:assert/strict";
import { parseRecords } from "../../../components/workers/progress";

describe("parseRecords", () => {
    for (const [title, data, expected] of [
        ["accepts a ConfigMap without data", "", {}],
        ["reads an entry", '{"gpu-12":"j m n"}', { "gpu-12": { join: "j", machine: "m", node: "n" } }],
        ["skips other pools, also with a similar name", '{"worker-1":"j m n","gpu-big-1":"j m n"}', {}],
        ["leaves missing fields empty", '{"gpu-1":"j"}', { "gpu-1": { join: "j", machine: "", node: "" } }],
    ] as const) {
        it(title, () => {
            assert.deepEqual(Object.fromEntries(parseRecords(data, "gpu")), expected);
        });
    }
});
