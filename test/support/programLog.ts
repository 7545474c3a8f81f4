import { mock } from "node:test";
import * as pulumi from "@pulumi/pulumi";
import { reviewEnvironment } from "../../components/changes/announcement";
import type { Diagnostic } from "../../cli/review/preview";

/** The diagnostics that an action logs in a plain preview, or in one for a review. */
export async function programLog(reader: "preview" | "review", action: () => Promise<unknown>): Promise<Diagnostic[]> {
    const diagnostics: Diagnostic[] = [];
    const { env } = process;
    process.env = { ...env, ...(reader === "review" ? reviewEnvironment : {}) };
    for (const severity of ["info", "warn"] as const) {
        mock.method(pulumi.log, severity, (message: string) => diagnostics.push({ severity, message }));
    }
    try {
        await action();
        return diagnostics;
    } finally {
        mock.restoreAll();
        process.env = env;
    }
}
