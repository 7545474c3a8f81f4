import type { Result } from "../../../../cli/commands/conformance/specs";

/** A spec that passed, or failed with the given message. */
export function result(name: string, failure?: string): Result {
    return { name, isSerial: false, seconds: 1, ...(failure === undefined ? {} : { failure }) };
}
