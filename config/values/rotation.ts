import { objectOf, refine } from "./objects";
import { type Json, oneOf, type Reader, wholeNumber } from "./readers";

export const phases = ["trust", "sign", "finish"] as const;

/** A rotation of the cluster's CAs and keys: the version number of the new keys, and the current phase. */
export interface Rotation {
    readonly version: number;
    readonly phase: (typeof phases)[number];
}

const hint = "for example {version: 2, phase: trust}";

/** Parses the config key `rotation`. */
export const rotation: Reader<Rotation> = refine(
    objectOf("the fields are", { version: laterVersion, phase: oneOf(phases) }, { version: hint, phase: hint }),
    ({ version, phase }) => ({ version, phase }),
);

function laterVersion(value: Json): number {
    const number = wholeNumber(value);
    if (number < 2) {
        throw new Error(`${number} is too low; a cluster starts with version 1, so use 2 for the first rotation`);
    }
    return number;
}
