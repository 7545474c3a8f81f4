import assert from "node:assert/strict";
import { repairLoop } from "../../../../cli/commands/repair/repairLoop";
import type { Finding } from "../../../../cli/health/finding";

const manual: Finding = { severity: "wrong", section: "drift", subject: "cluster", what: "broken", repair: "advice" };
const a: Finding = { ...manual, fixes: [{ kind: "step", name: "a" }] };
const b: Finding = { ...manual, fixes: [{ kind: "step", name: "b" }] };

describe("repairLoop", () => {
    for (const [title, checks, failing, expected, code, end] of [
        ["changes nothing in a healthy cluster", [[]], "", "", 0, /^Nothing was changed. The cluster is healthy.$/],
        ["only advises without a fix", [[manual]], "", "", 1, /Nothing was changed.*your action/],
        ["stops without confirmation", [[a]], "confirm", "confirm", 1, /rerun the setup script a$/m],
        ["waits for recovery", [[a], [a], [a], []], "", "confirm apply", 0, /done. The cluster is healthy/],
        ["tries a fix only once", [[a]], "", "confirm apply", 1, /your action/],
        [
            "asks again for damage that appears later",
            [[a], [b], [b], []],
            "",
            "confirm apply confirm apply",
            0,
            /is healthy/,
        ],
        ["ignores a transient finding", [[a], [b], []], "", "confirm apply", 0, /is healthy/],
        ["fails if a fix fails", [[a], []], "apply", "confirm apply", 1, /A repair failed/],
    ] as const) {
        it(title, async () => {
            const calls: string[] = [];
            let [count, last] = [0, ""];
            const call = (name: string) => () => {
                calls.push(name);
                return Promise.resolve(name !== failing);
            };

            const exitCode = await repairLoop({
                check: () => Promise.resolve(checks[Math.min(count++, checks.length - 1)] ?? []),
                confirm: call("confirm"),
                apply: call("apply"),
                pause: () => Promise.resolve(),
                say(text) {
                    last = text;
                },
            });

            assert.deepEqual([calls.join(" "), exitCode], [expected, code]);
            assert.match(last, end);
        });
    }
});
