import type { Rule } from "./rule";

/** Reports an unfinished rotation of the cluster's CAs and keys. */
export const rotationRule: Rule = ({ unfinishedRotation }) => {
    if (unfinishedRotation === undefined) {
        return [];
    }
    const { version, phase } = unfinishedRotation;
    return [
        {
            severity: "note",
            section: "certificates",
            subject: "cluster",
            what: `the key rotation to version ${version} is unfinished (phase ${phase}), so the old keys are still accepted`,
            repair: `set rotation.phase to "${phase === "trust" ? "sign" : "finish"}", then run npm run review and npm start (docs/tasks/keys.md)`,
        },
    ];
};
