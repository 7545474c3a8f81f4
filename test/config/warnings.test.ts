import assert from "node:assert/strict";
import { configWarnings } from "../../config/warnings";
import { configOf } from "../support/configOf";

describe("warnings about the configuration", () => {
    const evictionHard = { "memory.available": "500Mi" };
    const workerPools = { gpu: { count: 1, kubelet: { evictionHard } } };
    const lost =
        "kubelet: evictionHard turns off the default thresholds for nodefs.available, nodefs.inodesFree, imagefs.available, " +
        "imagefs.inodesFree; set mergeDefaultEvictionSettings to true to keep them, or to false to silence this warning";
    const cases: [Record<string, unknown>, string[]][] = [
        [{ hardened: true }, []],
        [{ kubelet: { evictionHard } }, [lost]],
        [{ workerPools }, [`workerPools: gpu: ${lost}`]],
        [{ kubelet: { mergeDefaultEvictionSettings: true }, workerPools }, []],
        [{ kubelet: { evictionHard, mergeDefaultEvictionSettings: false } }, []],
        [
            { apiServerExtraArgs: { "api-audiences": "a,\u00a0b" } },
            ['apiServerExtraArgs: api-audiences contains the invisible character "\\u00a0"; retype the value'],
        ],
    ];
    for (const [given, expected] of cases) {
        it(`total ${expected.length} for ${JSON.stringify(given)}`, () => {
            assert.deepEqual(configWarnings(configOf(given)), expected);
        });
    }
});
