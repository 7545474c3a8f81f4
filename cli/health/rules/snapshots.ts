import type { Finding } from "../finding";
import { repairedBy } from "../fix";
import { reportOf } from "../observation";
import type { Rule } from "./rule";

const unit = "pulumi-kubeadm-etcd-snapshot";
/** The maximum age of the newest snapshot: the longest configurable interval (24 hours), plus a margin. */
const longestHours = 26;

/** Reports scheduled etcd snapshots that are not taken or not uploaded. */
export const snapshotRule: Rule = ({ etcdMembers }, seen) =>
    etcdMembers.flatMap((subject): Finding[] => {
        const {
            schedule = "",
            lastRun = "",
            lastUpload = "success",
            newest,
        } = reportOf(seen, subject)?.snapshots ?? {};
        const age = newest === undefined ? 0 : Math.floor((seen.at.getTime() - newest.getTime()) / 3_600_000);
        const finding = { severity: "wrong", section: "snapshots", subject } as const;
        return [
            ...(["", "active"].includes(schedule)
                ? []
                : [
                      {
                          ...finding,
                          what: `the etcd snapshot timer is not active (${schedule})`,
                          ...repairedBy([
                              { kind: "machine", machine: subject, action: "start", target: `${unit}.timer` },
                          ]),
                      },
                  ]),
            ...(schedule === "active" && lastRun === "success" && age > longestHours
                ? [
                      {
                          ...finding,
                          what: `the newest snapshot of etcd is ${age} hours old, although the timer is active`,
                          repair: `to see when the next snapshot is due, run systemctl list-timers ${unit}.timer on the machine; also check the machine's clock`,
                      },
                  ]
                : []),
            ...(["", "success"].includes(lastRun)
                ? []
                : [
                      {
                          ...finding,
                          what: `the last scheduled snapshot of etcd failed (${lastRun})`,
                          repair: `for the cause, run journalctl -u ${unit} on the machine; usually the disk is full`,
                      },
                  ]),
            ...(lastUpload === "success"
                ? []
                : [
                      {
                          ...finding,
                          what: `the last upload of etcd's snapshots to S3 failed (${lastUpload})`,
                          repair: "for the cause, run journalctl -u pulumi-kubeadm-etcd-upload on the machine; the upload is retried every 5 min",
                      },
                  ]),
        ];
    });
