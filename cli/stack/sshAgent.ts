import { rawValue } from "../../config/readKeys";
import { trueOrFalse } from "../../config/values/readers";
import { readIfPresent } from "./files";
import type { Stack } from "./stack";
import { parseState } from "./state";
import { summarize } from "./summary";

let hiddenSocket: string | undefined;

/** The SSH authentication method set in Pulumi.STACK.yaml; `unknown` if it might come from a Pulumi ESC environment. */
export function configuredLogin({ file }: Pick<Stack, "file">): "agent" | "key" | "unknown" {
    const { platform, values } = summarize(readIfPresent(file), parseState(""));
    try {
        return trueOrFalse(rawValue(values["hostsAgent"])) ? "agent" : "key";
    } catch {
        return ["hosts", "unknown"].includes(platform) && !("hostsKey" in values) ? "unknown" : "key";
    }
}

/** Hides the user's SSH agent from child processes. */
export function hideAgent(): void {
    hiddenSocket = process.env["SSH_AUTH_SOCK"];
    delete process.env["SSH_AUTH_SOCK"];
}

/** Undoes `hideAgent`. */
export function revealAgent(): void {
    if (hiddenSocket !== undefined) {
        process.env["SSH_AUTH_SOCK"] = hiddenSocket;
        hiddenSocket = undefined;
    }
}
