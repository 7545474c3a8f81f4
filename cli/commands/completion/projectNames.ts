import { isObject } from "../../../base/isObject";
import { readSummary } from "../../stack/missingState";
import { locateStack, stackNames } from "../../stack/stack";
import type { Names } from "./complete";

/** Reads names from the project's stack files, since Pulumi would be too slow for a key press. */
export const projectNames: Names = async (kind, { cwd = ".", stack }) => {
    process.chdir(cwd);
    // The shell inserts a completion without quotes.
    const isPlain = (name: string): boolean => /^[\w.-]+$/.test(name);
    if (kind === "stacks") {
        return stackNames(await locateStack({ stack: "any" })).filter(isPlain);
    }
    const { hosts } = readSummary(await locateStack(stack === undefined ? {} : { stack }), "").values;
    return isObject(hosts) ? Object.keys(hosts).filter(isPlain) : [];
};
