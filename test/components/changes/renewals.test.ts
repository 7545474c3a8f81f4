import assert from "node:assert/strict";
import { issueDate, renewals } from "../../../components/changes/renewals";

describe("certificates are", () => {
    const today = "2026-11-21";
    const cases: {
        title: string;
        before?: Record<string, string>;
        expiries: Record<string, string>;
        expected: Record<string, string>;
    }[] = [
        { title: "not due in a new cluster", expiries: {}, expected: {} },
        {
            title: "not due the day before the renewal window",
            expiries: { "control-plane-1": "2027-02-19" },
            expected: {},
        },
        {
            title: "due on the first day of the renewal window",
            expiries: { "control-plane-1": "2027-02-18" },
            expected: { "control-plane-1": today },
        },
        {
            title: "due after they have expired",
            expiries: { "control-plane-1": "2026-11-01" },
            expected: { "control-plane-1": today },
        },
        {
            title: "due for each node separately",
            expiries: { "control-plane-1": "2027-01-01", "control-plane-2": "2027-11-21" },
            expected: { "control-plane-1": today },
        },
        {
            title: "not due after a renewal, whose date stays recorded",
            before: { "control-plane-1": "2025-12-01" },
            expiries: { "control-plane-1": "2027-11-21" },
            expected: { "control-plane-1": "2025-12-01" },
        },
        {
            title: "due again in the next renewal window",
            before: { "control-plane-1": "2025-12-01" },
            expiries: { "control-plane-1": "2026-12-01" },
            expected: { "control-plane-1": today },
        },
        {
            title: "no longer tracked once their node is removed",
            before: { "control-plane-1": "2025-12-01", "control-plane-5": "2025-12-01" },
            expiries: { "control-plane-1": "2027-11-21" },
            expected: { "control-plane-1": "2025-12-01" },
        },
    ];

    for (const { title, before, expiries, expected } of cases) {
        it(title, () => {
            assert.deepEqual(renewals(before ?? {}, expiries, { today, days: 90 }), expected);
        });
    }
});

describe("the issue date of the workers' certificates", () => {
    for (const [title, before, today, days, expected] of [
        ["starts today", undefined, "2026-01-01", 30, "2026-01-01"],
        ["stays while 31 days are left", "2026-01-01", "2026-12-01", 30, "2026-01-01"],
        ["moves when 30 days are left", "2026-01-01", "2026-12-02", 30, "2026-12-02"],
        ["follows renewCertificatesBefore", "2026-01-01", "2026-11-02", 60, "2026-11-02"],
        ["moves after they have expired", "2026-01-01", "2028-01-01", 30, "2028-01-01"],
        ["stays on a computer whose clock is behind", "2026-01-02", "2026-01-01", 30, "2026-01-02"],
        ["moves if it is unreadable", "never", "2026-01-01", 30, "2026-01-01"],
    ] as const) {
        it(title, () => {
            assert.equal(issueDate(before, { today, days }), expected);
        });
    }
});
