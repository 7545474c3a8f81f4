import { existsSync } from "node:fs";
import { builtInBackend, useBackend, usesBuiltInBackend } from "./backend";
import { refuseMissingState } from "./missingState";
import { isOnPath, useInstalledPulumi } from "./pulumiHome";
import type { Stack } from "./stack";

/** Sets up PATH and the state backend so that Pulumi can read an existing stack. Installs nothing. */
export function connect(stack: Stack): void {
    // Users who wrote their own Pulumi program install Pulumi and select the backend themselves.
    if (!stack.isProgram) {
        if (!isOnPath("pulumi")) {
            throw new Error("pulumi is not on PATH; install it: https://www.pulumi.com/docs/install/");
        }
        return;
    }
    if (!useInstalledPulumi()) {
        throw new Error("pulumi is not installed yet; npm start installs it and creates the cluster");
    }
    if (usesBuiltInBackend(stack) && !existsSync(builtInBackend(stack))) {
        refuseMissingState(stack);
        throw new Error(`stack ${stack.name} has not been deployed from this folder; run npm start`);
    }
    useBackend(stack);
}
