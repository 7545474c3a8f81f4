import { mapWith, oneOf, readItem, type Reader, wholeNumber } from "./readers";

export const phases = ["trust", "sign", "finish"] as const;

/** A rotation of the cluster's CAs and keys: the version number of the new keys, and the current phase. */
export interface Rotation {
    readonly version: number;
    readonly phase: (typeof phases)[number];
}

/** Parses the config key `rotation`. */
export const rotation: Reader<Rotation> = (value) => {
    const { version, phase } = mapWith("the fields are", ["version", "phase"], value);
    if (version === undefined || phase === undefined) {
        const missing = version === undefined ? "version" : "phase";
        throw new Error(`${missing} is missing; for example {version: 2, phase: trust}`);
    }
    const number = readItem("version", version, wholeNumber);
    if (number < 2) {
        throw new Error(
            `version: ${number} is too low; a cluster starts with version 1, so use 2 for the first rotation`,
        );
    }
    return { version: number, phase: readItem("phase", phase, oneOf(phases)) };
};
