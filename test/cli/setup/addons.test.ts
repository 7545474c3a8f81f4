import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { recommended } from "../../../base/overrides";
import { addonSetup, softwareOfAddons } from "../../../cli/setup/addons";
import { costOf } from "../../../cli/setup/costs";
import { downloadAddons, planAddons } from "../../../cli/setup/downloadMirror";
import { preparePlatform } from "../../../cli/setup/platform";
import { noSoftware, softwareList } from "../../../cli/setup/softwareList";
import type { SourceMode } from "../../../cli/setup/source";
import { Sandbox } from "./sandbox";

const sha256 = (text: string) => createHash("sha256").update(text).digest("hex");
const manifest = (text: string) =>
    `manifests: [{name: a, url: "https://example.com/a.yaml", sha256: ${sha256(text)}, images: ["app:1"]}]`;
const app = "docker.io/library/app:1";

const traefikImage = `docker.io/library/traefik:v${recommended.traefik}`;

describe("the software of addons", () => {
    const sandbox = new Sandbox();
    const setup = (mode: SourceMode, config: string) => {
        sandbox.write("Pulumi.dev.yaml", `config: {${config}}\n`);
        return addonSetup({ mode, reason: "" }, sandbox.summary);
    };

    beforeEach(() => {
        sandbox.stub("docker", '[[ $1 != save ]] || echo official >"$3"');
        sandbox.stub("curl", 'until [[ $1 == --output ]]; do shift; done; cp "$FOLDER/served" "$2"');
        sandbox.stub("ssh-agent", "");
    });

    it("is left out if keys are absent, off or invalid", () => {
        for (const config of [
            "",
            "ingress: none, gatewayApi: false",
            "ingress: [1], charts: 7, storage: {secure: x}",
        ]) {
            assert.deepEqual(setup("offline", config), { downloads: noSoftware, builds: [], problems: [] });
            assert.deepEqual(setup("online", config), { downloads: noSoftware, builds: [], problems: [] });
        }
    });

    for (const [config, charts] of [
        ["cni: cilium", ["1.20.0", "1.20.5"]],
        ["cni: Cilium, charts: [{name: a, file: a.tgz}]", ["1.20.0", "1.20.5"]],
        [`cni: cilium, ciliumChart: "1.20.9@sha256:${sha256("chart")}"`, ["1.20.9"]],
        ["cni: flannel, charts: [{name: a, file: a.tgz}]", []],
    ] as const) {
        it(`lists Helm once, and the Cilium charts that ${config} may need`, () => {
            sandbox.write("Pulumi.dev.yaml", `config: {${config}}\n`);

            const [helm, ...others] = softwareList(softwareOfAddons(sandbox.summary, "arm64", [{}])).split("\n");

            assert.match(helm ?? "", /^helm get\.helm\.sh\/\S+arm64/);
            assert.deepEqual(
                others.map((line) => line.split(" ")[1]),
                charts.map((version) => `helm.cilium.io/cilium-${version}.tgz`),
            );
        });
    }

    describe("offline", () => {
        for (const [config, names] of [
            ["pulumi-kubeadm:ingress: traefik, storage: local-path", ["local-path", "traefik"]],
            ["gatewayApi: true, loadBalancerAddresses: [172.30.0.200]", ["gateway-api", "metallb"]],
            ["charts: [{name: a, file: a.tgz}]", ["helm"]],
            ["ingress: traefik, traefik: {image: 'traefik:v9'}", undefined],
        ] as const) {
            it(`is chosen for ${config}`, () => {
                assert.deepEqual(setup("offline", config).builds[0]?.args, names);
            });
        }

        it("reports one problem for all addons that cannot be built, before Docker is used", async () => {
            assert.equal(setup("offline", manifest("one")).problems.length, 1);
            await assert.rejects(
                preparePlatform({ mode: "offline", reason: "" }, sandbox.summary),
                /lacks https:\/\/example.com\/a.yaml, the image docker.io\/library\/app:1, which cannot be built/,
            );
            assert.deepEqual(sandbox.calls("docker"), []);
        });
    });

    describe("online", () => {
        const plan = (config: string) => planAddons(setup("online", config).downloads);
        const download = (config: string, served = "") => {
            sandbox.write("served", served);
            return downloadAddons(setup("online", config).downloads);
        };
        const inMirror = (path: string) => join(sandbox.path, "cache", "mirror", path);

        it("is planned and fetched only if it is new or has another checksum", async () => {
            const changed = `${manifest("two")}, ingress: traefik`;
            await download(manifest("one"), "one");
            const work = await plan(changed);
            assert.equal(costOf(work).downloadMegabytes, 56);
            assert.match(setup("offline", changed).problems.join(), /a.yaml with sha256 /);

            await download(changed, "two");

            assert.equal(readFileSync(inMirror("example.com/a.yaml"), "utf8"), "two");
            assert.deepEqual(
                sandbox.calls("docker").filter((each) => each.startsWith("pull")),
                [app, traefikImage].map((image) => `pull --quiet ${image}`),
            );
            assert.deepEqual(await plan(changed), []);
            assert.deepEqual(setup("offline", changed).problems, []);
        });

        it("must match its pin", async () => {
            await assert.rejects(
                download(manifest("one"), "two"),
                new RegExp(`its sha256 is ${sha256("two")}, but ${sha256("one")} is pinned`),
            );
        });

        it("replaces an offline build", async () => {
            const archive = inMirror(`images/${traefikImage}.tar`);
            await download("ingress: traefik");
            sandbox.write("offline-build", "");
            execFileSync("tar", ["-cf", archive, "-C", sandbox.path, "offline-build"]);

            await download("ingress: traefik");

            assert.equal(readFileSync(archive, "utf8"), "official\n");
        });
    });
});
