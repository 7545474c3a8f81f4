import { resolve } from "node:path";
import { ensureDocker } from "../../setup/docker";
import { say } from "../../setup/progress";
import { userBackend } from "../../stack/backend";
import { isConfirmed } from "../../stack/confirm";
import { dockerObjects } from "../../stack/dockerObjects";
import { signOfLostState } from "../../stack/missingState";
import type { Stack } from "../../stack/stack";
import type { StackSummary } from "../../stack/summary";

/**
 * Warns of a possibly lost Pulumi state: the backend has no such stack, yet its kubeconfig or encrypted config values
 * exist. This is not an error, because those also remain when the cluster was destroyed from another computer.
 */
export async function confirmNewStack(stack: Stack, asks: boolean): Promise<void> {
    const sign = signOfLostState(stack);
    if (sign === undefined) {
        return;
    }
    say(
        `warning: the selected backend has no stack ${stack.name}, although ${sign}. If the cluster is still running, you have selected the wrong backend or organization. If the cluster was destroyed, ignore this warning.`,
    );
    if (asks && !(await isConfirmed("Type yes to create a new stack and cluster:", "yes"))) {
        throw new Error("not confirmed, so nothing was changed");
    }
}

/**
 * Throws if Docker has containers of this cluster, even stopped ones, but the Pulumi state is missing or empty.
 * `pulumi up` would replace those containers.
 */
export async function refuseUnrecordedContainers(stack: Stack, summary: StackSummary): Promise<void> {
    if (summary.platform !== "local" || summary.resources > 0) {
        return;
    }
    await ensureDocker();
    const cluster = summary.clusterName || stack.name;
    if ((await dockerObjects("containers", cluster)).length > 0) {
        throw new Error(
            `the state of stack ${stack.name} is missing: Docker has containers of the cluster ${cluster}, but the selected Pulumi backend has no record of them. The containers were not touched. You can switch to the checkout or backend that created them, restore the state (docs/tasks/state.md), or set another clusterName`,
        );
    }
}

/** Warns if `git clean` would delete the Pulumi state. Disposable clusters (platform `local`) get no warning. */
export function warnOfStateInCheckout(stack: Stack, { platform }: StackSummary): void {
    const path = /^file:\/\/([^~][^?]*)/.exec(userBackend(stack) ?? process.env["PULUMI_BACKEND_URL"] ?? "")?.[1];
    const folder = path === undefined ? "" : resolve(stack.project, path);
    if (platform !== "local" && `${folder}/`.startsWith(`${stack.project}/`)) {
        say(
            `warning: the state of stack ${stack.name} is inside this checkout, in ${folder}. Running git clean -x would delete the state, and without it the cluster cannot be managed. Back it up, or move it to another backend (docs/tasks/state.md).`,
        );
    }
}
