import type { Finding } from "./finding";

export const observedNote: Finding = {
    severity: "note",
    section: "cluster",
    subject: "cluster",
    what: "is not managed (adoption: observe): updates do not change its nodes, and drift is not checked",
    repair: "to manage the cluster, set `adoption: manage`, then run npm run review and npm start (docs/tasks/adopt.md)",
};

/** Matches repair advice that would change a node, and so must not be given with `adoption: observe`. */
const changesNodes = /npm (start|run repair|run reboot)|\breplac|member remove|delete node/;

/**
 * Adapts a health finding to `adoption: observe`, which forbids changing nodes. Drops the automatic fixes, and cuts the
 * advice at the first step that would change a node.
 * Example: "read the log; npm run repair; check again" becomes "read the log; fix this by hand".
 */
export function withManualAdvice({ severity, section, subject, what, repair }: Finding): Finding {
    const clauses = repair.split("; ");
    const end = clauses.findIndex((clause) => changesNodes.test(clause));
    const advice =
        end === -1 ? clauses : [...clauses.slice(0, end), "fix this by hand, since `adoption: observe` is set"];
    return { severity, section, subject, what, repair: advice.join("; ") };
}
