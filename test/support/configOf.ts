import assert from "node:assert/strict";
import * as pulumi from "@pulumi/pulumi";
import { platforms } from "../../components/platforms/platforms";
import { parseConfig } from "../../config";
import type { ClusterConfig } from "../../config/clusterConfig";

/** Plain values as Pulumi hands them to the program: lists and maps as JSON, all else as text. */
export function textsOf(given: Readonly<Record<string, unknown>>): Record<string, string> {
    return Object.fromEntries(
        Object.entries(given).map(([key, value]) => [key, typeof value === "string" ? value : JSON.stringify(value)]),
    );
}

/** The configuration of stack dev from plain values. */
export function configOf(given: Readonly<Record<string, unknown>>): ClusterConfig {
    return parseConfig(platforms, "dev", textsOf(given));
}

/** The validation problems of a configuration: the error's lines without its heading. */
export function problemsOf(given: Record<string, unknown>): string[] {
    try {
        configOf(given);
    } catch (error) {
        assert.ok(error instanceof pulumi.RunError);
        return error.message.split("\n  ").slice(1);
    }
    return [];
}
