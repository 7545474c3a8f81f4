import assert from "node:assert/strict";
import { areAbandoned, type Lock, withoutPendingOperations } from "../../../cli/stack/recover";

describe("the locks of a stack", () => {
    const [dead, running] = [1, 2].map((pid) => ({ pid, hostname: "here" })) as [Lock, Lock];
    const cases: [title: string, locks: Lock[], expected: boolean][] = [
        ["their engine is dead", [dead], true],
        ["there are none", [], false],
        ["their engine runs", [running], false],
        ["one of two engines runs", [dead, running], false],
        ["they belong to another computer", [{ ...dead, hostname: "there" }], false],
        ["one is still being written", [dead, {}], false],
    ];
    for (const [title, locks, expected] of cases) {
        it(`are ${expected ? "" : "not "}abandoned if ${title}`, () => {
            assert.equal(
                areAbandoned(locks, "here", (pid) => pid === running.pid),
                expected,
            );
        });
    }
});

describe("a state with pending operations", () => {
    it("has them cleared, and taints only the machine whose deletion was interrupted", () => {
        const urn = (name: string): string => `urn:pulumi:dev::pulumi-kubeadm::command:local:Command::${name}`;
        const [deleting, other, step] = [urn("machines-worker-1"), urn("machines-worker-2"), urn("worker-1-admit")];
        const pending = [deleting, step].map((each) => ({ type: "deleting", resource: { urn: each } }));
        const resources = [{ urn: deleting, delete: true }, { urn: deleting }, { urn: other }, { urn: step }];

        assert.deepEqual(withoutPendingOperations({ deployment: { pending_operations: pending, resources } }), {
            deployment: {
                resources: [
                    { urn: deleting, delete: true },
                    { urn: deleting, taint: true },
                    { urn: other },
                    { urn: step },
                ],
            },
        });
    });
});
