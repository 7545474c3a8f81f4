import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, readlinkSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const script = join(__dirname, "..", "..", "scripts", "machine-image.sh");
const kubelet = "0a  dl.k8s.io/release/v1.37.1/bin/linux/amd64/kubelet";
const etcd = "0b  images/registry.k8s.io/etcd:3.7.0-0.tar";
const olderEtcd = "0c  images/registry.k8s.io/etcd:3.6.8-0.tar";

describe("the shared image store of local machines", () => {
    const withoutProxies = Object.fromEntries(
        Object.entries(process.env).filter(([name]) => !name.toLowerCase().endsWith("_proxy")),
    );
    let environment: Readonly<Record<string, string>> = {};
    let folder = "";

    beforeEach(() => {
        environment = {};
        folder = mkdtempSync(join(tmpdir(), "machine-image-"));
        mkdirSync(join(folder, "bin"));
        mkdirSync(join(folder, "cache", "mirror"), { recursive: true });
        Object.entries({ docker: fakeDocker, mmdebstrap: "" }).forEach(([tool, body]) => {
            writeFileSync(join(folder, "bin", tool), `#!/usr/bin/env bash\nhere=${folder}\n${body}`, { mode: 0o755 });
        });
    });

    afterEach(() => {
        rmSync(folder, { recursive: true });
    });

    it("is built from the mirror's images", () => {
        prepareWith(kubelet, etcd);

        assert.deepEqual(fills(), [etcd]);
        assert.ok(existsSync(join(mirror(), store())));
    });

    it("is filled with flags that tolerate SELinux and incomplete multi-platform archives", () => {
        prepareWith(etcd);

        const run = readFileSync(join(folder, "run"), "utf8");
        assert.match(run, / --security-opt label=disable /);
        assert.match(run, /^ *ctr (?!.*--all-platforms).* images import /m);
    });

    it("is not rebuilt when files other than images change", () => {
        prepareWith(kubelet, etcd);
        const before = store();

        prepareWith(etcd);

        assert.deepEqual(fills(), [etcd]);
        assert.equal(store(), before);
    });

    it("is kept for existing machines when added images need a new store", () => {
        prepareWith(etcd);
        const before = store();

        prepareWith(olderEtcd, etcd);

        assert.deepEqual(fills(), [etcd, etcd, olderEtcd]);
        assert.notEqual(store(), before);
        assert.ok(existsSync(join(mirror(), before)));
    });

    it("is reused when the mirror has the same images as before", () => {
        prepareWith(etcd);
        const before = store();
        prepareWith(olderEtcd, etcd);

        prepareWith(etcd);

        assert.equal(store(), before);
        assert.equal(fills().length, 3);
    });

    it("is not used when it could not be filled", () => {
        prepareWith(etcd);
        const before = store();
        writeFileSync(join(folder, "full"), "");

        const run = prepareWith(olderEtcd, etcd);

        assert.notEqual(run.status, 0);
        assert.equal(store(), before);
    });

    for (const { proxy, settings } of [
        { proxy: "http://proxy.example:3128", settings: "--build-arg https_proxy" },
        { proxy: "http://me:word@127.0.0.1:3128", settings: "--build-arg https_proxy --network=host" },
        { proxy: "localhost:3128", settings: "--build-arg https_proxy --network=host" },
    ]) {
        it(`is built with packages downloaded through the proxy ${proxy}`, () => {
            environment = { https_proxy: proxy, no_proxy: "localhost" };

            prepareWith(etcd);

            assert.match(
                readFileSync(join(folder, "builds"), "utf8"),
                new RegExp(`^build --quiet ${settings} --build-arg no_proxy --`),
            );
        });
    }

    it("reports Docker's error when the image build fails", () => {
        environment = { refuses: "registry-1.docker.io is not reached" };

        const run = prepareWith(etcd);

        assert.equal(run.status, 1);
        assert.match(run.stderr, /registry-1\.docker\.io is not reached\n.* then run the same command again\n$/);
    });

    function prepareWith(...sums: readonly string[]) {
        writeFileSync(join(mirror(), "SHA256SUMS"), `${sums.join("\n")}\n`);
        return spawnSync(script, {
            encoding: "utf8",
            env: {
                ...withoutProxies,
                ...environment,
                PATH: `${folder}/bin:${process.env.PATH ?? ""}`,
                PULUMI_KUBEADM_CACHE: join(folder, "cache"),
                PULUMI_KUBEADM_SOURCE: "offline",
            },
        });
    }

    function mirror(): string {
        return join(folder, "cache", "mirror");
    }

    function store(): string {
        return readlinkSync(join(mirror(), "containerd"));
    }

    /** The images of each store that was filled. */
    function fills(): string[] {
        return readFileSync(join(folder, "fills"), "utf8").trim().split("\n");
    }
});

/**
 * `run` creates the store (second-to-last argument) and records its images (last argument), unless the file `full`
 * exists. `build` records its arguments, and fails with the message in $refuses if that is set.
 */
const fakeDocker = `
if [[ $1 == build ]]; then
    echo "$*" >>"$here/builds"
    echo "\${refuses:-}"
    [[ -z \${refuses:-} ]]
    exit
fi
[[ $1 == run ]] || exit 0
{ echo "$*"; cat; } >"$here/run"
[[ ! -e $here/full ]] || exit 1
printf '%s\\n' "\${@: -1}" >>"$here/fills"
mkdir "$here/cache/mirror/\${@: -2:1}"
`;
