import assert from "node:assert/strict";
import { findings } from "../../../support/findings";

const scheduler = "/etc/kubernetes/manifests/kube-scheduler.yaml";

describe("the health rule for drift", () => {
    const table: { title: string; state: "changed" | "missing" | "unknown"; expected: string }[] = [
        {
            title: "reports a file that was changed",
            state: "changed",
            expected: `wrong, drift, worker-1: ${scheduler} was changed`,
        },
        {
            title: "reports a file that is missing",
            state: "missing",
            expected: `wrong, drift, worker-1: ${scheduler} is missing`,
        },
        {
            title: "notes a static pod that is not in the configuration",
            state: "unknown",
            expected: `note, drift, worker-1: ${scheduler} is a static pod manifest that the stack does not manage`,
        },
    ];
    table.forEach(({ title, state, expected }) => {
        it(title, () => {
            const changedFiles = [{ path: scheduler, state }];

            assert.deepEqual(findings({ machines: { "worker-1": { changedFiles } } }), [expected]);
        });
    });

    it("notes a machine without a record", () => {
        assert.deepEqual(findings({ machines: { "worker-1": { recordedFiles: undefined } } }), [
            "note, drift, worker-1: cannot be checked for drift, because the machine has no saved file checksums",
        ]);
    });
});
