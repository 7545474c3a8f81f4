import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { chmodSync, rmSync, statSync } from "node:fs";
import { defaultKubernetes } from "../../base/kubernetes";
import { recommended } from "../../base/overrides";
import { kubernetesSoftware } from "../../cli/setup/softwareList";
import { downloadTarget } from "../../cli/setup/system";
import { type FakeBuilder, fakeBuilder } from "../support/fakeBuilder";

describe("download-mirror.sh", () => {
    const { architecture } = downloadTarget();
    const { files: downloads, images } = kubernetesSoftware(defaultKubernetes, architecture, [{}, recommended]);
    const paths = downloads.map(({ path }) => path);
    const kubelet = `dl.k8s.io/release/v${defaultKubernetes}/bin/linux/${architecture}/kubelet`;
    let builder: FakeBuilder;

    beforeEach(() => {
        builder = fakeBuilder();
    });

    afterEach(() => {
        builder.remove();
    });

    it("copies another mirror whose checksums match", () => {
        publish(paths);
        builder.write("site/SHA256SUMS", paths.map((path) => `${sha256(path)}  ${path}\n`).join(""));

        const run = builder.run("scripts/download-mirror.sh", "--without-images");

        assert.equal(run.status, 0, run.stderr);
        assert.equal(run.stdout.trim(), builder.path("cache/mirror"));
        assert.deepEqual(builder.lines("cache/mirror/SHA256SUMS"), builder.lines("site/SHA256SUMS"));
    });

    it("copies another mirror's images, one file each", () => {
        const files = [...paths, ...images.map((image) => `images/${image}.tar`)];
        publish(files);
        builder.write("site/SHA256SUMS", files.map((path) => `${sha256(path)}  ${path}\n`).join(""));

        const run = builder.run("scripts/download-mirror.sh", defaultKubernetes);

        assert.equal(run.status, 0, run.stderr);
        assert.deepEqual(builder.lines("cache/mirror/SHA256SUMS"), builder.lines("site/SHA256SUMS"));
        assert.equal(
            builder.read("cache/mirror/images/registry.k8s.io/etcd:3.7.0-0.tar"),
            "images/registry.k8s.io/etcd:3.7.0-0.tar",
        );
    });

    it("downloads only the files that an existing mirror lacks", () => {
        publish(paths);
        builder.write("site/SHA256SUMS", paths.map((path) => `${sha256(path)}  ${path}\n`).join(""));
        builder.run("scripts/download-mirror.sh", "--without-images");
        rmSync(builder.path(`cache/mirror/${kubelet}`));
        // Downloading any other file again would now fail.
        paths
            .filter((path) => path !== kubelet)
            .forEach((path) => {
                rmSync(builder.path(`site/${path}`));
            });

        const [second, third] = [1, 2].map(() => builder.run("scripts/download-mirror.sh", "--without-images"));

        assert.deepEqual([second?.status, second?.stderr], [0, ""]);
        assert.equal(builder.read(`cache/mirror/${kubelet}`), kubelet);
        assert.deepEqual([third?.status, third?.stderr], [0, ""]);
    });

    it("makes programs executable", () => {
        publish(paths);
        builder.write("site/SHA256SUMS", paths.map((path) => `${sha256(path)}  ${path}\n`).join(""));
        chmodSync(builder.path(`site/${kubelet}`), 0o644);

        builder.run("scripts/download-mirror.sh", "--without-images");

        assert.equal(statSync(builder.path(`cache/mirror/${kubelet}`)).mode & 0o111, 0o111);
    });

    it("refuses a file that was changed", () => {
        publish(paths);
        builder.write("site/SHA256SUMS", paths.map((path) => `${sha256("other")}  ${path}\n`).join(""));

        const run = builder.run("scripts/download-mirror.sh", "--without-images");

        assert.equal(run.status, 1);
        assert.match(run.stderr, /kubeadm does not match its published checksum, .* the file was changed in transit/);
    });

    it("refuses a file without a checksum", () => {
        publish(paths);
        builder.write("site/SHA256SUMS", `${sha256(kubelet)}  ${kubelet}\n`);

        const run = builder.run("scripts/download-mirror.sh", "--without-images");

        assert.equal(run.status, 1);
        assert.match(
            run.stderr,
            /no checksum was found for https:\/\/dl\.k8s\.io\/\S+\/kubeadm; unverified files are not used/,
        );
    });

    /** Publishes files on the fake site. Each contains its own path. */
    function publish(files: readonly string[]): void {
        files.forEach((path) => {
            builder.write(`site/${path}`, path);
        });
    }
});

function sha256(text: string): string {
    return createHash("sha256").update(text).digest("hex");
}
