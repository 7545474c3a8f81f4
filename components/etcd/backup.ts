import { type EtcdSnapshots, minutesOf } from "../../config/values/snapshots";
import { embedFile, type Value } from "../machine/script";

/** The script that takes an etcd snapshot. It is installed on each machine that runs an etcd member. */
const snapshotScript = embedFile("components/etcd/etcd-snapshot.sh");

/** Builds the input variables of backup.sh for machines that run etcd. Other machines use `noBackup` instead. */
export function backupValues({ every, keep }: EtcdSnapshots): Readonly<Record<string, Value>> {
    const minutes = minutesOf(every);
    return {
        SNAPSHOT_SCRIPT: snapshotScript,
        SNAPSHOT_CALENDAR: minutes === undefined ? "" : calendar(minutes),
        SNAPSHOT_DELAY_SECONDS: String((minutes ?? 0) * 6),
        SNAPSHOT_KEEP: String(keep),
    };
}

/** Empty input variables for backup.sh. Used on machines that do not run etcd, and so take no snapshots. */
export const noBackup: Readonly<Record<string, Value>> = {
    SNAPSHOT_SCRIPT: "",
    SNAPSHOT_CALENDAR: "",
    SNAPSHOT_DELAY_SECONDS: "",
    SNAPSHOT_KEEP: "",
};

/** Converts an interval to a systemd OnCalendar expression. The interval must divide evenly into an hour or a day. */
export function calendar(minutes: number): string {
    if (minutes === 24 * 60) {
        return "*-*-* 00:00:00 UTC";
    }
    return minutes < 60 ? `*-*-* *:00/${minutes}:00 UTC` : `*-*-* 00/${minutes / 60}:00:00 UTC`;
}
