import { randomUUID } from "node:crypto";
import { createReadStream, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { local } from "@pulumi/command";
import type * as pulumi from "@pulumi/pulumi";
import { resolveKnown } from "../../../base/resolveOutputs";
import { messageOf } from "../../../config/values/readers";
import { loginValues } from "../../machine/login";
import type { Connection } from "../../machine/machine";
import { runOnMachine } from "../../machine/runScript";
import { unpack } from "../../machine/script";
import { fetchFromMember } from "./fetch";
import type { Member } from "./members";
import { byLatestRevision, takeSnapshot, uploadSnapshot } from "./take";

export interface SaveArgs {
    /** The SSH logins of etcd's members. A member may have several, of which some are outdated. */
    readonly logins: readonly { readonly name: string; readonly login: Connection }[];
    /** The folder for the snapshot on this computer. */
    readonly backups: string;
    /** The `s3://` URL to which the members upload their snapshots, if any. */
    readonly bucket: string | undefined;
}

/** Does what `npm run backup` does, from the Pulumi program. Returns where the snapshot is. */
export async function saveSnapshot({ logins, backups, bucket }: SaveArgs, opts: pulumi.InvokeOptions): Promise<string> {
    const errors = new Set<string>();
    const members = logins.map(({ name, login }): Member => ({
        name,
        run: async (command, input, consume) => {
            mkdirSync(backups, { recursive: true, mode: 0o700 });
            // A snapshot has all Secrets, and a user's own project may not ignore `.state`.
            writeFileSync(join(backups, ".gitignore"), "*\n");
            const file = resolve(backups, `partial.${randomUUID()}`);
            try {
                const error = await runToFile(
                    login,
                    { NODE: name, REMOTE_COMMAND: command, REMOTE_INPUT: input },
                    file,
                    opts,
                );
                if (error === undefined) {
                    await consume(createReadStream(file));
                } else {
                    errors.add(`${name}: ${error}`);
                }
                return error === undefined;
            } finally {
                rmSync(file, { force: true });
            }
        },
    }));
    try {
        // Ask all members at once first, so that dead machines cost one SSH timeout together.
        const taken = await takeSnapshot(await byLatestRevision(members), "before-update");
        const file = await fetchFromMember(taken, backups);
        const isUploaded = bucket !== undefined && (await uploadSnapshot(taken)) !== undefined;
        return bucket === undefined ? file : `${file} (its upload to S3 ${isUploaded ? "succeeded" : "failed"})`;
    } catch (error) {
        throw new Error([messageOf(error), ...errors].join("; "), { cause: error });
    }
}

/** Runs a command over SSH with its stdout in a file, as a snapshot is too large for a result. Returns its error. */
async function runToFile(
    login: Connection,
    values: Readonly<Record<string, string>>,
    file: string,
    opts: pulumi.InvokeOptions,
): Promise<string | undefined> {
    const { stdout, stderr } = await local.run(
        {
            command: `umask 077; ${unpack} | bash -s >"$OUTPUT_FILE"; echo $?`,
            stdin: runOnMachine.pack({ ...(await resolveKnown(loginValues(login))), ...values }),
            environment: { OUTPUT_FILE: file },
            logging: "none",
        },
        opts,
    );
    return stdout.trim() === "0" ? undefined : (stderr.trim().split("\n").at(-1) ?? "");
}
