import assert from "node:assert/strict";
import type { Status } from "../../../cli/commands/status/status";
import type { LocalCluster } from "./cluster";

/** Returns the output of `npm run status -- --json`, and asserts that it matches the exit code. */
export async function statusOf(cluster: LocalCluster): Promise<Status> {
    const { code, stdout } = await cluster.status("--json");
    // The CLI serializes this same type.
    const status = JSON.parse(stdout) as Status;
    assert.equal(status.exitCode, code);
    return status;
}

/** "subject: what" of each finding with severity "wrong". */
export function wrong({ findings }: Status): string[] {
    return findings.filter(({ severity }) => severity === "wrong").map(({ subject, what }) => `${subject}: ${what}`);
}

/** Asserts that `status` reports nothing wrong and exactly these etcd members, all healthy. */
export async function isHealthyWith(cluster: LocalCluster, members: readonly string[]): Promise<void> {
    const status = await statusOf(cluster);
    assert.deepEqual([status.exitCode, wrong(status)], [0, []]);
    assert.deepEqual(
        status.etcd.map(({ name, health }) => [name, health]),
        members.map((name) => [name, "healthy"]),
    );
}
