import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { runAsRoot } from "../../../cli/stack/ssh";
import { writeIn } from "../../support/writeIn";

const closed = "kex_exchange_identification: Connection closed by remote host\r\n";

describe("a command whose first login fails", () => {
    const { PATH = "" } = process.env;
    let keyFolder: string;

    beforeEach(() => {
        keyFolder = mkdtempSync(join(tmpdir(), "logins-"));
        process.env.PATH = [keyFolder, PATH].join(delimiter);
    });

    afterEach(() => {
        process.env.PATH = PATH;
        rmSync(keyFolder, { recursive: true });
    });

    // The messages of OpenSSH 9.2.
    for (const [cause, message, code] of [
        ["sshd is busy", "kex_exchange_identification: read: Connection reset by peer\r\n", 0],
        ["the jump host is busy", `${closed}Connection closed by 10.0.0.5 port 22\r\n${closed}`, 0],
        ["the jump host is slow", "Connection timed out during banner exchange\r\n", 0],
        ["the machine is down", `stdio forwarding failed\r\n${closed}`, 255],
        ["the jump host rejects the key", `ops@10.0.0.5: Permission denied (publickey).\r\n${closed}`, 255],
    ] as const) {
        it(`${code === 0 ? "is" : "is not"} retried if ${cause}`, async () => {
            writeIn(
                keyFolder,
                "ssh",
                `#!/bin/sh\n[ ! -e tried ] || exit 0\n: >tried; printf '${message}' >&2; exit 255`,
            );

            const result = await runAsRoot(
                { ssh: ["ProxyCommand=ssh"], keyFolder },
                { command: "true", input: "", limitSeconds: 60 },
            );

            assert.equal(result.code, code);
        });
    }
});
