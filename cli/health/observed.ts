import type { Finding } from "./finding";

export const observedNote: Finding = {
    severity: "note",
    section: "cluster",
    subject: "cluster",
    what: "is configured with `adoption: observe`, so pulumi up changes no nodes and drift is not checked",
    repair: "to let this stack configure the nodes, set `adoption: manage`, then run npm run review and npm start (docs/tasks/adopt.md)",
};

/** Matches repair advice that would change a node. */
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
        end === -1 ? clauses : [...clauses.slice(0, end), "fix this by hand, as `adoption: observe` disables repairs"];
    return { severity, section, subject, what, repair: advice.join("; ") };
}
