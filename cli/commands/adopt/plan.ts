import { ProblemsError } from "../../../base/problems";
import { platforms } from "../../../components/platforms/platforms";
import { parseConfig } from "../../../config";
import { type Fields, fieldsOf } from "./fields";
import { notesOf } from "./notes";
import { pkiOf, pkiRefusals } from "./pki";
import { isReadable, refusalsOf } from "./refusals";
import { entry, type Seen } from "./seen";
import { configOf, settingsOf, textsOf } from "./settings";
import { convertUploaded } from "./uploaded";

/** Config keys whose existing values are discarded when `adopt` rewrites the stack file. */
export const droppedKeys = ["restoreFrom", "replace", "rotation", "pki"];

export interface Plan {
    readonly refusals: readonly string[];
    /** All values of the new stack file, with secrets in plain text. */
    readonly values: Fields;
    /** Warnings for the user about settings that the running cluster has, but the new stack file lacks. */
    readonly notes: readonly string[];
}

/** Decides whether a cluster can be adopted, and with which configuration. */
export function planAdoption(stack: string, file: Fields, seen: Seen): Plan {
    const refusals = refusalsOf(seen);
    if (!isReadable(seen)) {
        return { refusals, values: file, notes: [] };
    }
    const kept = Object.fromEntries(Object.entries(file).filter(([key]) => !droppedKeys.includes(key)));
    const { config: live, skipped } = convertUploaded(seen);
    const etcdSnapshotsKey = seen.controlPlanes.map((machine) => entry(machine, "snapshots-key")).find(Boolean);
    const values = {
        ...settingsOf(seen, kept, fieldsOf(live)),
        pki: pkiOf(seen),
        ...(etcdSnapshotsKey === undefined ? {} : { etcdSnapshotsKey }),
    };
    const isPkiRefused = pkiRefusals(seen).length > 0;
    return {
        refusals: [
            ...refusals,
            ...problemsOf(stack, values).filter((each) => !(isPkiRefused && each.startsWith("pki:"))),
        ],
        values,
        notes: [...skipped.map(({ field, reason }) => `${field}: ${reason}`), ...notesOf(seen, configOf(values))],
    };
}

function problemsOf(stack: string, values: Fields): readonly string[] {
    try {
        parseConfig(platforms, stack, textsOf(values));
        return [];
    } catch (error) {
        if (error instanceof ProblemsError) {
            return error.problems;
        }
        throw error;
    }
}
