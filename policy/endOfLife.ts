import { findMinor } from "../base/kubernetes";

/** The end-of-life date of a version such as `v1.37.1`. */
export function endOfLife(version: string): Date | undefined {
    const minor = findMinor(version);
    return minor === undefined ? undefined : new Date(`${minor.endOfLife}T00:00:00Z`);
}
