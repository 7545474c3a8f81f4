import assert from "node:assert/strict";
import { helmDownloads } from "../../base/addonSoftware";
import { overrideDownloads, overrideImages, recommended } from "../../base/overrides";
import { downloadLines } from "../../base/software";
import { readKeys } from "../../config/readKeys";
import { defaultOverrides, outdatedSoftware, softwareRules } from "../../config/software";

const [one, two] = ["a".repeat(64), "b".repeat(64)];

describe("the key software", () => {
    const read = (name: string, value: unknown) => readKeys({ software: JSON.stringify({ [name]: value }) });

    for (const [name, typed, expected] of [
        ["runc", " V1.4.5 ", "1.4.5"],
        ["etcd", "3.7.5-0", "3.7.5"],
        ["flannel-cni-plugin", "v1.9.2-flannel1", "1.9.2-flannel1"],
        ["traefik", `v3.7.24@SHA256:${one.toUpperCase()}`, `3.7.24@sha256:${one}`],
        ["runc", `1.4.5@arm64:${two}@amd64:${one}`, `1.4.5@amd64:${one}@arm64:${two}`],
    ] as const) {
        it(`reads ${name}: ${typed.slice(0, 20)}`, () => {
            assert.deepEqual(read(name, typed).given.software, { [name]: expected });
        });
    }

    for (const [name, typed, expected] of [
        ["containred", "2.3.9", /did you mean containerd/],
        ["kubelet", "1.37.3", /use kubernetesVersion/],
        ["containerd", 2.3, /2\.3.* is not a full version/],
        ["containerd", "latest", /not a full version/],
        ["containerd", "2.3.9/../x", /not a full version/],
        ["containerd", { version: "2.3.9" }, /1\.2\.3@sha256:/],
        ["containerd", "1.7.30", /2\.1\.0 or newer/],
        ["runc", "1.4.5@sha256:abc", /64 hex digits/],
        ["runc", `1.4.5@sha256:${one}@amd64:${two}`, /checksum/],
        ["traefik", `3.7.24@amd64:${one}`, /use 3\.7\.24@sha256:CHECKSUM$/],
    ] as const) {
        it(`refuses ${name}: ${JSON.stringify(typed).slice(0, 20)}`, () => {
            assert.match(read(name, typed).problems.join(), new RegExp(`^software: ${name}: .*${expected.source}`));
        });
    }

    it("refuses an etcd of another minor version", () => {
        assert.match(
            softwareRules({ kubernetesVersion: "1.37.3", software: { etcd: "3.6.18" } }).join(),
            /release of 3\.7/,
        );
        assert.deepEqual(softwareRules({ kubernetesVersion: "1.36.4", software: { etcd: "3.6.18" } }), []);
    });

    const { etcd, ...withoutEtcd } = recommended;
    for (const [title, from, software, to, expected] of [
        ["a new cluster gets the recommended versions", "", {}, "1.37.3", recommended],
        ["but no etcd of another minor", "", {}, "1.36.4", withoutEtcd],
        ["a running cluster keeps the baseline", "1.37.1", {}, "1.37.3", {}],
        ["and its overrides", "1.37.1", { etcd: "3.7.1" }, "1.37.3", { etcd: "3.7.1" }],
        ["etcd follows a new minor", "1.36.4", { etcd: "3.6.18", runc: "1.4.4" }, "1.37.3", { etcd, runc: "1.4.4" }],
        ["but is not downgraded", "1.37.3", { etcd: "3.7.5" }, "1.38.0", { etcd: "3.7.5" }],
        ["nor held back", "1.37.3", { etcd: "3.7.1", "aws-cloud-controller": "1.37.1" }, "1.38.0", {}],
    ] as const) {
        it(title, () => {
            assert.deepEqual(defaultOverrides(to, { kubernetesVersion: from, software }), expected);
        });
    }

    it("finds nothing outdated in a new cluster, nor in a newer version", () => {
        assert.deepEqual(
            outdatedSoftware({ kubernetesVersion: "1.37.3", software: { ...recommended, runc: "1.4.10" } }),
            [],
        );
    });

    it("never keeps the checksum of another version", () => {
        const lines = [...downloadLines("1.37.3").filter((line) => line.startsWith("runc")), ...helmDownloads];
        const site = "github.com/opencontainers/runc/releases/download/v1.4.9";

        assert.deepEqual(overrideDownloads(lines, { runc: `1.4.9@arm64:${one}`, helm: "4.3.3" }).slice(0, 3), [
            `runc amd64 ${site}/runc.amd64 - ${site}/runc.sha256sum`,
            `runc arm64 ${site}/runc.arm64 ${one} pinned`,
            "helm amd64 get.helm.sh/helm-v4.3.3-linux-amd64.tar.gz - get.helm.sh/helm-v4.3.3-linux-amd64.tar.gz.sha256sum",
        ]);
    });

    it("replaces a tag together with its digest, and only in the named repository", () => {
        const flannel = "ghcr.io/flannel-io/flannel";
        const others = `${flannel}-cni-plugin:v1.9.1 mirror.test/${flannel}:v0.1.0`;

        assert.equal(
            overrideImages(`${flannel}:v0.1.0@sha256:${one} ${others}`, { flannel: "0.2.0" }),
            `${flannel}:v0.2.0 ${others}`,
        );
    });
});
