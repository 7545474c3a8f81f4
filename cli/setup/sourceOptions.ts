import type { Command } from "commander";
import type { SourceMode } from "./source";

/** The parsed --online or --offline flag. */
export interface SourceOptions {
    readonly source?: SourceMode;
}

/** Declares `--online` and `--offline`. If both are given, the last one counts. */
export function addSourceOptions(command: Command): void {
    command
        .option("--online", "download the official Pulumi and Kubernetes releases")
        .option("--offline", "build Pulumi and Kubernetes from source, for when their download sites are unreachable")
        .on("option:online", () => command.setOptionValue("source", "online"))
        .on("option:offline", () => command.setOptionValue("source", "offline"));
}
