import assert from "node:assert/strict";
import { checksIn, reportOf } from "../../../../cli/commands/cis/report";

describe("the report of the CIS benchmark", () => {
    for (const [number, status, isHardened, expected] of [
        ["1.1.12", "FAIL", true, 0],
        ["1.2.15", "FAIL", false, 0],
        ["1.2.15", "FAIL", true, 1],
        ["4.1.9", "FAIL", false, 1],
        ["1.2.1", "WARN", true, 0],
    ] as const) {
        it(`leaves ${expected} unexplained for a ${status} of ${number} with hardened ${isHardened}`, () => {
            assert.equal(reportOf(checksOf("worker-1", { [number]: status }), isHardened).unexplained, expected);
        });
    }

    it("counts per machine, and lists each failed check once", () => {
        const checks = ["worker-1", "worker-2"].flatMap((name) => checksOf(name, { "4.1.1": "PASS", "4.1.9": "FAIL" }));

        assert.deepEqual(reportOf(checks, false).text.split("\n\n"), [
            "worker-1: 1 PASS, 1 FAIL, 0 WARN\nworker-2: 1 PASS, 1 FAIL, 0 WARN",
            "FAIL 4.1.9 Ensure it\n  on worker-1, worker-2\n  NOT EXPLAINED",
            "cis-1.12: 1 failed, 1 of them for no known reason",
        ]);
    });

    it("does not pass a machine on which nothing was checked", () => {
        assert.throws(() => checksOf("worker-1", {}), /ran no checks on worker-1/);
    });
});

function checksOf(machine: string, statuses: Readonly<Record<string, string>>) {
    const results = Object.entries(statuses).map(([number, status]) => ({
        test_number: number,
        test_desc: "Ensure it",
        status,
    }));
    return checksIn(machine, JSON.stringify({ Controls: [{ tests: [{ results }] }] }));
}
