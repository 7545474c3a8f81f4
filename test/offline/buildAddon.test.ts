import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { overrideImages, recommended } from "../../base/overrides";
import { type AddonSoftware, addonSoftware, busyboxImage, helmDownloads, traefikImage } from "../../base/addonSoftware";
import { type FakeBuilder, fakeBuilder } from "../support/fakeBuilder";

const offline = join(__dirname, "..", "..", "offline");
const software = Object.values<AddonSoftware>(addonSoftware);
const manifests = software.flatMap(({ files }) => files.map(({ path }) => path));
const helm = helmDownloads[0]?.split(" ")[2] ?? "";
const micromamba = `#!/bin/bash
mkdir -p package/{bin,conda-meta}
touch package/bin/{helm,traefik}
grep conda_step "${offline}/addon-contents.sh" >package/conda-meta/pins.json
`;

describe("build-addon.sh", () => {
    let builder: FakeBuilder;
    const build = (...names: string[]) => builder.run("offline/build-addon.sh", ...names);
    const members = (path: string) =>
        execFileSync("tar", ["-tf", builder.path(`cache/mirror/${path}`)], { encoding: "utf8" });
    const bash = (program: string) =>
        spawnSync("bash", ["-euo", "pipefail", "-c", program], {
            cwd: builder.path(""),
            encoding: "utf8",
            env: {
                PATH: `${builder.path("bin")}:${process.env["PATH"] ?? ""}`,
                PULUMI_KUBEADM_CACHE: builder.path("cache"),
            },
        });

    beforeEach(() => {
        builder = fakeBuilder();
        builder.write("bin/micromamba", micromamba);
        // This computer may lack the amd64 loader.
        builder.write("bin/install", '#!/bin/bash\ncommand -p install "${@/#\\/lib64\\/*//dev/null}"\n');
        builder.write("debian/bin/busybox", "#!/bin/sh\necho busybox sh\n");
        builder.write("bin/mmdebstrap", `#!/bin/sh\ntar --create --directory ${builder.path("debian")} .\n`);
        for (const path of manifests) {
            builder.write(`source/${path.split("/").slice(4).join("/")}`, path);
        }
    });

    afterEach(() => {
        builder.remove();
    });

    it("publishes exactly what the program asks for, once", () => {
        const names = [...Object.keys(addonSoftware), "helm"];

        const [first, second] = [build(...names), build(...names)];

        assert.equal(first.status, 0, first.stderr);
        assert.match(first.stderr, /contains Traefik 3\.7\.1, which lacks security fixes/);
        const archives = software.flatMap(({ images }) => images.map((image) => `images/${image}.tar`));
        const listed = builder.lines("cache/mirror/SHA256SUMS").map((line) => line.split("  ")[1]);
        const newer = [
            helm.replace(/[\d.]{5,}/, recommended.helm),
            `images/${overrideImages(traefikImage, recommended)}.tar`,
        ];
        assert.deepEqual(listed.sort(), [helm, ...newer, ...manifests, ...archives].sort());
        assert.match(members(helm), /^linux-amd64\/helm$/m);
        assert.match(members(`images/${traefikImage}.tar`), /^offline-build$/m);
        assert.deepEqual([second.status, second.stderr], [0, ""]);
    });

    it("keeps an official image, and restores a deleted file", () => {
        const [official, manifest] = [`images/${busyboxImage}.tar`, addonSoftware["local-path"].files[0].path];
        builder.write(`cache/mirror/${official}`, "official");
        builder.write("cache/mirror/SHA256SUMS", `${"0".repeat(64)}  ${official}\n`);
        build("local-path");
        rmSync(builder.path(`cache/mirror/${manifest}`));

        build("local-path");

        assert.equal(builder.read(`cache/mirror/${official}`), "official");
        assert.equal(builder.read(`cache/mirror/${manifest}`), manifest);
        assert.deepEqual(builder.lines("builds"), ["local-path-0.0.37"]);
    });

    it("plans without changing anything", () => {
        const { stdout } = bash(`ONLY_PLAN=yes "${offline}/build-addon.sh" traefik local-path`);

        assert.equal(stdout, "traefik\nlocal-path-0.0.37\nbusybox\n");
        assert.ok(!existsSync(builder.path("cache")));
    });

    it("refuses an unknown name", () => {
        assert.match(build("nginx").stderr, /^unknown addon "nginx"; the names are traefik, /);
    });

    it("downloads and verifies the package itself without micromamba", () => {
        builder.write("contents/bin/helm", "the program");
        builder.write("bin/curl", '#!/bin/bash\necho "${*: -1}" >../url\ncp ../served "${*: -2:1}"\n');
        builder.write("bin/unzip", '#!/bin/sh\ncat "$2"\n');
        builder.write("bin/zstd", "#!/bin/sh\ncat\n");
        const unpack = (sha256: string) =>
            bash(`source "${offline}/steps.sh"; source "${offline}/conda.sh"
                command() { [[ $2 != micromamba ]] && builtin command "$@"; }
                tar --create --file served --directory contents bin/helm
                cd "$(mktemp -d -p .)"
                conda_program helm kubernetes-helm=4.2.0=h0 ${sha256}
                cat helm`);

        assert.equal(unpack("$(sha256sum <../served | head -c 64)").stdout, "the program");
        assert.equal(
            builder.read("url"),
            "https://conda.anaconda.org/conda-forge/linux-64/kubernetes-helm-4.2.0-h0.conda\n",
        );
        assert.match(unpack("0".repeat(64)).stderr, /does not have the pinned checksum/);
    });
});
