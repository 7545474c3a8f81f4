import assert from "node:assert/strict";
import { containerdValues } from "../../../../components/node/containerd";
import { Script } from "../../../../components/machine/script";
import { type FakeNode, fakeNode, type Run } from "../../../support/fakeNode";

const folder = "/etc/containerd/pulumi-kubeadm";
const script = new Script(
    "components/node/parts/containerd.sh",
    "download.sh",
    "registry-mirror.sh",
    "containerd-settings.sh",
);

describe("settings of containerd on a machine", () => {
    let node: FakeNode;
    let environment: string;

    beforeEach(() => {
        node = fakeNode();
        environment = "";
        node.socket("/run/containerd/containerd.sock");
        node.write("/usr/local/bin/containerd", "", 0o755);
        node.write("/usr/local/lib/pulumi-kubeadm/containerd", "site/containerd\n");
        install();
    });

    it("are written to files that containerd imports, and restart it", () => {
        const restarts = node.calls("systemctl restart containerd").length;

        assert.equal(install("oom_score = 1", "oom_score = 2").stderr, "");

        assert.deepEqual(settings(), {
            [`${folder}/0.toml`]: "version = 3\noom_score = 1\n",
            [`${folder}/1.toml`]: "version = 3\noom_score = 2\n",
        });
        assert.match(
            node.read("/etc/containerd/config.toml"),
            /^imports = \[".*\/etc\/containerd\/conf\.d\/\*\.toml", ".*\/etc\/containerd\/pulumi-kubeadm\/\*\.toml", \]$/m,
        );
        // Validation skips conf.d: errors in third-party files are not the user's.
        assert.match(
            node.read("/run/pulumi-kubeadm-containerd.toml"),
            /^imports = \[".*\/etc\/containerd\/pulumi-kubeadm\.new\/\*\.toml", \]$/m,
        );
        assert.equal(node.calls("systemctl restart containerd").length, restarts + 1);
    });

    it("cause no restart if unchanged", () => {
        install("oom_score = 1");
        const restarts = node.calls("systemctl restart containerd").length;

        install("oom_score = 1");

        assert.equal(node.calls("systemctl restart containerd").length, restarts);
    });

    it("are removed when they are no longer configured", () => {
        install("oom_score = 1");

        assert.equal(install().stderr, "");

        assert.deepEqual(settings(), {});
    });

    [
        {
            title: "that containerd does not know",
            body: "echo 'level=warning msg=\"Ignoring unknown key in TOML\" key=oom' >&2",
        },
        { title: "of the wrong type", body: "echo 'containerd: cannot decode' >&2; exit 1" },
    ].forEach(({ title, body }) => {
        it(`are rejected for a setting ${title}, and the previous ones are kept`, () => {
            install("oom_score = 1");
            node.stub("containerd", body);
            const restarts = node.calls("systemctl restart containerd").length;

            const run = install("oom = 2");

            assert.equal(run.status, 97);
            assert.match(run.stderr, /seen: {4}containerd rejects the new settings: .*(unknown key|cannot decode)/);
            assert.deepEqual(settings(), {
                [`${folder}/0.toml`]: "version = 3\noom_score = 1\n",
                [`${folder}.new/0.toml`]: "version = 3\noom = 2\n",
            });
            assert.equal(node.calls("systemctl restart containerd").length, restarts);
        });
    });

    it("are rolled back if containerd does not start", () => {
        install("oom_score = 1");
        node.stub("systemctl", { "restart containerd": `grep --quiet 'score = 1' '${node.path(folder)}/0.toml'` });
        node.stub("journalctl", "echo 'no such runtime'");

        const run = install("oom_score = 2");

        assert.equal(run.status, 97);
        assert.match(run.stderr, /seen: {4}containerd does not start: no such runtime\n/);
        assert.match(run.stderr, /the previous settings were restored\n/);
        assert.deepEqual(settings(), { [`${folder}/0.toml`]: "version = 3\noom_score = 1\n" });
    });

    it("are applied again after an interrupted run", () => {
        node.write(`${folder}/0.toml`, "version = 3\noom_score = 2\n");
        node.write(`${folder}.before/0.toml`, "version = 3\noom_score = 1\n");
        const restarts = node.calls("systemctl restart containerd").length;

        assert.equal(install("oom_score = 2").stderr, "");

        assert.deepEqual(settings(), { [`${folder}/0.toml`]: "version = 3\noom_score = 2\n" });
        assert.equal(node.calls("systemctl restart containerd").length, restarts + 1);
    });

    it("include a root-only proxy file, with one restart when it is added, changed or removed", () => {
        const unit = "/etc/systemd/system/containerd.service";
        const before = node.read(unit);
        const restartsWith = (text: string): number => {
            environment = text;
            assert.equal(install().stderr, "");
            return node.calls("systemctl restart containerd").length - 1;
        };

        assert.deepEqual(["HTTP_PROXY=a", "HTTP_PROXY=a", "HTTP_PROXY=b"].map(restartsWith), [1, 1, 2]);
        assert.deepEqual(settings(), { [`${folder}/environment`]: "HTTP_PROXY=b\n" });
        assert.equal(node.mode(`${folder}/environment`), "600");
        assert.match(node.read(unit), /^EnvironmentFile=.*pulumi-kubeadm\/environment$/m);
        assert.deepEqual([restartsWith(""), settings(), node.read(unit)], [3, {}, before]);
    });

    function install(...texts: readonly string[]): Run {
        return node.run(
            { render: (values) => `${script.render(values)}\ninstall_containerd\n` },
            {
                NODE: "worker-1",
                PAUSE_IMAGE: "registry.k8s.io/pause:3.10.2",
                MIRROR: "",
                MIRROR_STAYS: false,
                DOWNLOADS: ["containerd amd64 site/containerd - -"],
                REGISTRIES: [],
                REGISTRY_HOSTS: [],
                ...containerdValues(...texts),
                CONTAINERD_ENVIRONMENT: environment,
            },
        );
    }

    function settings(): Record<string, string> {
        return Object.fromEntries(Object.entries(node.files()).filter(([file]) => file.startsWith(folder)));
    }
});
