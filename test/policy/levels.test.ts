import assert from "node:assert/strict";
import { levelsIn } from "../../policy/levels";

describe("enforcement levels in a stack file", () => {
    const good = ["{}", "{ all: advisory, audit-log: disabled }", "{ kubernetes-end-of-life: { days: 30 } }"];
    good.forEach((levels) => {
        it(`are accepted: ${levels}`, () => {
            assert.ok(levelsIn(file(levels)));
        });
    });

    const bad = [
        {
            levels: "mandatory",
            expected: /^kubeadm-policy:levels is not a map; use the form \{audit-log: advisory\}, /,
        },
        { levels: "{ audit-logs: advisory }", expected: /: there is no rule audit-logs; did you mean audit-log\?$/ },
        {
            levels: "{ all: strict }",
            expected: /: all: "strict" is not an enforcement level; use advisory, mandatory, disabled$/,
        },
        { levels: "{ audit-log: { days: 3 } }", expected: /: audit-log: unknown field days; use enforcementLevel$/ },
        { levels: "{ kubernetes-end-of-life: { days: -1 } }", expected: /: days: -1 is not a number of days$/ },
    ];
    bad.forEach(({ levels, expected }) => {
        it(`are refused: ${levels}`, () => {
            assert.throws(() => levelsIn(file(levels)), { message: expected });
        });
    });
});

function file(levels: string): string {
    return `config:\n  pulumi-kubeadm:platform: local\n  kubeadm-policy:levels: ${levels}\n`;
}
