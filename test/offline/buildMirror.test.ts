import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { statSync } from "node:fs";
import { recommended } from "../../base/overrides";
import { partsOf } from "../../base/software";
import { imagePath } from "../../cli/setup/mirrorFolder";
import { kubernetesSoftware } from "../../cli/setup/softwareList";
import { type FakeBuilder, fakeBuilder } from "../support/fakeBuilder";
import type { Run } from "../support/fakeNode";

const runc = "cache/mirror/github.com/opencontainers/runc/releases/download/v1.4.3/runc.amd64";

describe("build-mirror.sh", () => {
    let builder: FakeBuilder;

    beforeEach(() => {
        builder = fakeBuilder();
    });

    afterEach(() => {
        builder.remove();
    });

    it("names the Kubernetes versions that it can build", () => {
        const run = builder.run("offline/build-mirror.sh", "1.36.99");

        assert.equal(run.status, 1);
        assert.match(
            run.stderr,
            /^Kubernetes 1\.36\.99 cannot be built offline; available: kubernetes-1\.36\.4 kubernetes-1\.37\.1\b/,
        );
    });
});

describe("build-mirror.sh for one version after another", () => {
    let builder: FakeBuilder;
    let first: Run;
    let second: Run;
    let runcOfFirst: number;
    let buildsOfFirst: string[];

    before(() => {
        builder = fakeBuilder();
        first = builder.run("offline/build-mirror.sh", "1.37.1");
        runcOfFirst = statSync(builder.path(runc)).ino;
        buildsOfFirst = builder.lines("builds");
        builder.write("builds", "");
        second = builder.run("offline/build-mirror.sh", "1.36.4");
    });

    after(() => {
        builder.remove();
    });

    it("produces one mirror with the files, images and checksums of both versions", () => {
        const mirror = builder.path("cache/mirror");

        assert.deepEqual([first.status, first.stdout], [0, `${mirror}\n`], first.stderr);
        assert.deepEqual([second.status, second.stdout], [0, `${mirror}\n`], second.stderr);
        const listed = builder.lines("cache/mirror/SHA256SUMS").map((line) => line.split("  ")[1]);
        assert.deepEqual(listed.sort(), [...new Set([...filesOf("1.37.1"), ...filesOf("1.36.4")])].sort());
        const check = spawnSync("sha256sum", ["--check", "--quiet", "SHA256SUMS"], { cwd: mirror, encoding: "utf8" });
        assert.deepEqual([check.status, check.stderr], [0, ""]);
    });

    it("builds shared components once, and does not rewrite their files", () => {
        assert.deepEqual(buildsOfFirst, [
            "cni-flannel-0.9.1",
            "cni-plugins-1.9.1",
            "containerd-2.3.7",
            "containerd-2.3.8",
            "coredns-1.14.6",
            "etcd-3.7.3",
            "flannel-0.28.9",
            "kube-network-policies-1.1.1",
            "kubernetes-1.37.1",
            "metrics-server-0.9.0",
            "runc-1.4.3",
            "runc-1.4.5",
        ]);
        assert.deepEqual(builder.lines("builds"), ["coredns-1.14.2", "etcd-3.6.14", "kubernetes-1.36.4"]);
        assert.equal(statSync(builder.path(runc)).ino, runcOfFirst);
    });

    it("does nothing for an already built version, even after building another", () => {
        const again = builder.run("offline/build-mirror.sh", "1.37.1");

        assert.deepEqual([again.status, again.stderr], [0, ""]);
    });
});

/** The paths that the mirror should contain for a version. */
function filesOf(version: string): string[] {
    const { files, images } = kubernetesSoftware(version, "amd64", [
        {},
        { ...recommended, etcd: partsOf(version).etcdRelease },
    ]);
    return [...files.map(({ path }) => path), ...images.map(imagePath)];
}
