import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import type { Server } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { registryOf } from "../../../../cli/commands/conformance/registry";
import { listening } from "../../../support/servers";
import { writeIn } from "../../../support/writeIn";

const sumOf = (text: string): string => createHash("sha256").update(text).digest("hex");

describe("the registry of stand-in images", () => {
    let folder: string;
    let server: Server;
    let port: number;
    const get = (path: string) => fetch(`http://127.0.0.1:${port}/v2/any/agnhost/${path}`);

    before(async () => {
        folder = mkdtempSync(join(tmpdir(), "images-"));
        const [Config, layer] = [`${sumOf("{}")}.json`, `${sumOf("layer")}.tar`];
        writeIn(folder, Config, "{}");
        writeIn(folder, layer, "layer");
        writeIn(folder, "manifest.json", JSON.stringify([{ Config, Layers: [layer], RepoTags: ["a.io/b/agnhost:1"] }]));
        server = registryOf(folder);
        port = await listening(server);
    });

    after(() => {
        server.close();
        rmSync(folder, { recursive: true });
    });

    it("serves the manifest and layers of a tag", async () => {
        const digest = (await get("manifests/1")).headers.get("docker-content-digest") ?? "";
        const manifest = await (await get(`manifests/${digest}`)).text();
        const { layers } = JSON.parse(manifest) as { layers: [{ digest: string }] };

        assert.equal(digest, `sha256:${sumOf(manifest)}`);
        assert.equal(await (await get(`blobs/${layers[0].digest}`)).text(), "layer");
    });

    for (const path of ["manifests/2", "blobs/manifest.json", "tags/list"]) {
        it(`returns 404 for ${path}`, async () => {
            assert.equal((await get(path)).status, 404);
        });
    }
});
