import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { traefikImage } from "../../../../base/addonSoftware";
import { pushImage } from "../../../../cli/commands/mirror/pushImage";
import { Sandbox } from "../../setup/sandbox";

describe("pushing Traefik from a folder", () => {
    const sandbox = new Sandbox();
    const push = (member: string) => {
        const archive = `images/${traefikImage}.tar`;
        sandbox.stub("skopeo", "");
        sandbox.write(member, "");
        sandbox.write(archive, "");
        execFileSync("sh", ["-c", `tar -cf ${archive} ${member} && sha256sum ${archive} >SHA256SUMS`], {
            cwd: sandbox.path,
        });
        const image = {
            name: traefikImage,
            registry: "docker.io",
            repository: "library/traefik",
            tag: "v3",
            digest: undefined,
            mirrors: [],
        };
        return pushImage(
            image,
            { api: new URL("https://registry.example.com/v2"), ca: undefined, login: undefined },
            { from: sandbox.path },
        );
    };

    it("accepts the official image", async () => {
        await push("manifest.json");

        assert.equal(sandbox.calls("skopeo").length, 1);
    });

    it("refuses the offline build", async () => {
        await assert.rejects(push("offline-build"), /older Traefik .* lacks security fixes/);
        assert.deepEqual(sandbox.calls("skopeo"), []);
    });
});
