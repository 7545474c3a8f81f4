import { local } from "@pulumi/command";
import * as pulumi from "@pulumi/pulumi";
import { resolveOutputs } from "../../base/resolveOutputs";
import { loginValues } from "./login";
import type { Connection } from "./machine";
import { Script, unpack, type Value } from "./script";

const ask = new Script("components/machine/ask-machine.sh", "ssh.sh");

/**
 * Runs a short script on a machine immediately, even during a preview. Returns its output or ssh's error message.
 */
export async function askMachine(
    connection: Connection,
    script: Script,
    values: Readonly<Record<string, Value>> & { readonly NODE: string },
    opts: pulumi.InvokeOptions,
): Promise<string> {
    const packed = pulumi
        .output(loginValues(connection))
        .apply((login) => ask.pack({ ...login, NODE: values.NODE, REMOTE_SCRIPT: script.pack(values) }));
    const stdin = String(await resolveOutputs(packed));
    const { stdout } = await local.run({ command: `${unpack} | bash -s`, stdin, logging: "none" }, opts);
    return stdout;
}
