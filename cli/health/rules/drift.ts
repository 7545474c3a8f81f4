import type { Finding } from "../finding";
import type { ChangedFile } from "../report";
import { reportOf } from "../observation";
import type { Rule } from "./rule";

/** Reports managed files that were changed or deleted, and unmanaged static pods. */
export const driftRule: Rule = ({ machines }, seen) =>
    machines.flatMap(({ name: subject, role }): Finding[] => {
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
                    what: "cannot be checked for drift, because no file checksums are saved on it",
                    repair: "npm start records the checksums the next time it reconfigures this machine",
                },
            ];
        }
        return report.changedFiles.map((file) => changed(subject, file));
    });

function changed(subject: string, { path, state }: ChangedFile): Finding {
    if (state === "unknown") {
        return {
            severity: "note",
            section: "drift",
            subject,
            what: `${path} is a static pod that is not in the configuration`,
            repair: "the kubelet runs every manifest in that folder, including backup copies; move the file elsewhere unless it is intended",
        };
    }
    return {
        severity: "wrong",
        section: "drift",
        subject,
        what: state === "missing" ? `${path} is missing` : `${path} was changed`,
        repair: "if pulumi up was interrupted, run npm start; otherwise restore the file, or rerun the script that writes it (docs/tasks/status.md); to keep a change, put it into the configuration",
    };
}
