import { quote } from "../../../components/machine/script";
import type { DescribedMachine } from "../../stack/described";
import type { Finding } from "../finding";
import { repairedBy, rerun } from "../fix";
import type { ChangedFile } from "../report";
import { reportOf } from "../observation";
import type { Rule } from "./rule";

/** Reports managed files that were changed or deleted, and unmanaged static pods. */
export const driftRule: Rule = ({ machines }, seen) =>
    machines.flatMap((machine): Finding[] => {
        const { name: subject, role } = machine;
        const report = reportOf(seen, subject);
        if (report === undefined || role === "bastion") {
            return [];
        }
        if (report.recordedFiles === undefined) {
            return [
                {
                    severity: "note",
                    section: "drift",
                    subject,
                    what: "cannot be checked for drift, because the machine has no saved file checksums",
                    repair: "no action is needed: drift checks begin once npm start has reconfigured this machine",
                },
            ];
        }
        return report.changedFiles.map((file) => changed(machine, file));
    });

function changed(machine: DescribedMachine, { path, state }: ChangedFile): Finding {
    const subject = machine.name;
    if (state === "unknown") {
        return {
            severity: "note",
            section: "drift",
            subject,
            what: `${path} is a static pod manifest that the stack does not manage`,
            repair: `the kubelet runs every manifest in that folder, including backup copies; if you do not want this pod, run mv ${quote(path)} /root on the machine`,
        };
    }
    return {
        severity: "wrong",
        section: "drift",
        subject,
        what: state === "missing" ? `${path} is missing` : `${path} was changed`,
        ...repairedBy(
            [rerun(machine, path.endsWith("/keepalived.conf") ? "address" : "settle")],
            "to keep the change instead, add it to the stack configuration",
        ),
    };
}
