import assert from "node:assert/strict";
import type { Snapshots } from "../../../../cli/health/report";
import { findings } from "../../../support/findings";
import { now } from "../../../support/seenCluster";

const name = "control-plane-2";
const hoursAgo = (hours: number): Date => new Date(now.getTime() - hours * 3_600_000);

describe("the health rule for snapshots", () => {
    const table: { title: string; snapshots: Snapshots | undefined; expected: string[] }[] = [
        {
            title: "reports an inactive timer",
            snapshots: { schedule: "inactive", lastRun: "success", newest: undefined },
            expected: [`wrong, snapshots, ${name}: the etcd snapshot timer is not active (inactive)`],
        },
        {
            title: "reports a run that failed",
            snapshots: { schedule: "active", lastRun: "exit-code", newest: undefined },
            expected: [`wrong, snapshots, ${name}: the last scheduled snapshot of etcd failed (exit-code)`],
        },
        {
            title: "reports an upload that failed",
            snapshots: { schedule: "", lastRun: "", newest: undefined, lastUpload: "exit-code" },
            expected: [`wrong, snapshots, ${name}: the last upload of etcd's snapshots to S3 failed (exit-code)`],
        },
        {
            title: "reports a latest snapshot that is older than the longest interval",
            snapshots: { schedule: "active", lastRun: "success", newest: hoursAgo(27) },
            expected: [
                `wrong, snapshots, ${name}: the newest snapshot of etcd is 27 hours old, although the timer is active`,
            ],
        },
        {
            title: "does not report a snapshot that is a day old",
            snapshots: { schedule: "active", lastRun: "success", newest: hoursAgo(25) },
            expected: [],
        },
        {
            title: "does not report snapshots without a schedule",
            snapshots: { schedule: "", lastRun: "", newest: new Date("2025-01-01T00:00:00Z") },
            expected: [],
        },
        { title: "reports nothing if no snapshot was ever taken", snapshots: undefined, expected: [] },
    ];
    table.forEach(({ title, snapshots, expected }) => {
        it(title, () => {
            assert.deepEqual(findings({ machines: { [name]: { snapshots } } }), expected);
        });
    });
});
