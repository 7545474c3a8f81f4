import * as pulumi from "@pulumi/pulumi";
import program from "../../index";
import type { Program } from "./mockStack";

/** Runs index.ts with the settings as its stack's configuration. */
export const configuredProgram: Program = async (settings) => {
    const { stackTraceLimit } = Error;
    const entries = Object.entries(settings).map(([key, value]): [string, string] => [
        `project:${key}`,
        typeof value === "string" ? value : JSON.stringify(value),
    ]);
    pulumi.runtime.setAllConfig(Object.fromEntries(entries), ["project:hostsKey"]);
    try {
        return await program();
    } finally {
        pulumi.runtime.setAllConfig({});
        Error.stackTraceLimit = stackTraceLimit;
    }
};
