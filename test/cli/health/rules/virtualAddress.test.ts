import assert from "node:assert/strict";
import { findings } from "../../../support/findings";

describe("the health rule for the virtual address", () => {
    const [has, shares] = [{ hasVirtualAddress: true }, { hasVirtualAddress: false }];
    const table = [
        { title: "reports nothing without a virtual address", machines: {}, expected: [] },
        {
            title: "reports nothing if one machine holds the address",
            machines: { "control-plane-1": shares, "control-plane-2": has },
            expected: [],
        },
        {
            title: "reports that several machines hold the address",
            machines: { "control-plane-1": has, "control-plane-2": has, "control-plane-3": shares },
            expected: [
                "wrong, cluster, cluster: control-plane-1 and control-plane-2 have the virtual IP at the same time",
            ],
        },
        {
            title: "reports that no machine holds the address",
            machines: { "control-plane-1": shares, "control-plane-2": shares },
            expected: ["wrong, cluster, cluster: no machine has the virtual IP"],
        },
        {
            title: "does not report a missing address that an unreachable machine may hold",
            machines: { "control-plane-1": shares, "control-plane-2": "no route" },
            expected: ["unknown, nodes, control-plane-2: SSH check failed: no route"],
        },
    ];

    table.forEach(({ title, machines, expected }) => {
        it(title, () => {
            assert.deepEqual(findings({ machines }), expected);
        });
    });
});
