import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { addFile } from "../../../../cli/commands/mirror/fillFolder";
import { isIntact } from "../../../../cli/setup/mirrorFolder";
import { type FakeNode, fakeNode } from "../../../support/fakeNode";

const file = { path: "site/v1/kubeadm", checksums: "site/v1/sums" };
const sha256 = createHash("sha256").update("program").digest("hex");
const line = `${sha256}  ${file.path}\n`;

describe("filling a mirror folder", () => {
    const { PATH = "" } = process.env;
    let disk: FakeNode;
    const add = (from?: string) => addFile(file, { into: disk.path("/www"), from: from && disk.path(from) });

    beforeEach(() => {
        disk = fakeNode();
        disk.write(`/from/${file.path}`, "program");
        disk.write("/from/SHA256SUMS", line);
        const curl = `#!/bin/bash
            for word; do [[ $last != --output ]] || exec >"$word"; last=$word; done
            cat "${disk.path("/from")}/$(sed 's|url = "https://\\(.*\\)"|\\1|' "$last")"`;
        disk.write("/bin/curl", curl, 0o755);
        process.env.PATH = `${disk.path("/bin")}:${PATH}`;
    });

    afterEach(() => {
        process.env.PATH = PATH;
    });

    it("downloads a corrupt file again, and keeps other versions", async () => {
        const list = line.replace("v1", "v0") + line;
        disk.write("/www/SHA256SUMS", list);
        disk.write(`/www/${file.path}`, "prog");
        assert.equal(await isIntact(disk.path("/www"), file.path), false);

        await add("/from");

        assert.equal(await isIntact(disk.path("/www"), file.path), true);
        assert.equal(disk.read("/www/SHA256SUMS"), list);
    });

    for (const [form, sums] of Object.entries({
        alone: sha256,
        "in a list": `${"0".repeat(64)}  a\n${sha256} *kubeadm\n`,
    })) {
        it(`downloads a file whose vendor publishes its checksum ${form}`, async () => {
            disk.write(`/from/${file.checksums}`, sums);

            await add();

            assert.deepEqual([disk.read(`/www/${file.path}`), disk.read("/www/SHA256SUMS")], ["program", line]);
        });
    }

    for (const [path, expected] of [
        [file.path, /the file's checksum is not/],
        ["SHA256SUMS", /has no checksum for the requested file/],
    ] as const) {
        it(`stores nothing if ${path} was changed`, async () => {
            disk.write(`/from/${path}`, "other");

            await assert.rejects(add("/from"), expected);

            assert.deepEqual(
                Object.keys(disk.files()).filter((each) => each.startsWith("/www")),
                [],
            );
        });
    }
});
