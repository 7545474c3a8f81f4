import assert from "node:assert/strict";
import { logJoinProgress } from "../../../components/cluster/joinProgress";

describe("the join progress log", () => {
    for (const [nodes, dead, count, last] of [
        [9, 0, 0, undefined],
        [10, 0, 10, "10 of 10 joined"],
        [297, 0, 20, "297 of 297 joined"],
        [300, 7, 20, "299 of 300 joined; not joined: worker-7"],
    ] as const) {
        it(`for ${nodes} nodes ends with ${last ?? "nothing"}`, async () => {
            const numbers = Array.from({ length: nodes }, (_, index) => index + 1);
            const joins = new Map(numbers.map((number) => [`worker-${number}`, Promise.resolve(number !== dead)]));
            const told: string[] = [];

            await logJoinProgress(joins, (line) => {
                told.push(line);
                return Promise.resolve();
            });

            assert.deepEqual([told.length, told.at(-1)], [count, last]);
        });
    }
});
