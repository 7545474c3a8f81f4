import { createHash } from "node:crypto";
import { chmodSync, createReadStream, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync } from "node:fs";
import { basename, join } from "node:path";
import { text } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { onExit } from "signal-exit";
import { copyFromMember } from "./members";
import type { RemoteSnapshot } from "./take";

/** Downloads a snapshot and returns its local path. Verifies the checksum before replacing an existing file. */
export async function fetchFromMember({ member, path }: RemoteSnapshot, backups: string): Promise<string> {
    mkdirSync(backups, { recursive: true });
    chmodSync(backups, 0o700);
    const partial = mkdtempSync(join(backups, "partial."));
    const remove = (): void => {
        rmSync(partial, { recursive: true, force: true });
    };
    const stopWatching = onExit(remove);
    const [checksum, snapshot, file] = [
        join(partial, "sha256"),
        join(partial, "snapshot"),
        join(backups, basename(path)),
    ];
    try {
        if (
            !(await copyFromMember(member, `${path}.sha256`, checksum)) ||
            !(await copyFromMember(member, path, snapshot))
        ) {
            throw new Error(`cannot download ${path} from ${member.name}`);
        }
        const actual = await pipeline(createReadStream(snapshot), createHash("sha256").setEncoding("hex"), text);
        if (actual !== readFileSync(checksum, "utf8").split(/\s/)[0]) {
            throw new Error(`the download of ${path} from ${member.name} does not match its checksum; try again`);
        }
        renameSync(checksum, `${file}.sha256`);
        renameSync(snapshot, file);
        return file;
    } finally {
        remove();
        stopWatching();
    }
}
