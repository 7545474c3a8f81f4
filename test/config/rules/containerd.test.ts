import assert from "node:assert/strict";
import { findMinor } from "../../../base/kubernetes";
import { software } from "../../../base/software";
import { configOf, problemsOf } from "../../support/configOf";

const nvidia = `
[plugins."io.containerd.cri.v1.runtime".containerd]
default_runtime_name = "nvidia"

[plugins."io.containerd.cri.v1.runtime".containerd.runtimes.nvidia]
runtime_type = "io.containerd.runc.v2"

[plugins."io.containerd.cri.v1.runtime".containerd.runtimes.nvidia.options]
BinaryName = "/usr/bin/nvidia-container-runtime"
SystemdCgroup = true
`;

describe("settings of containerd", () => {
    it("are TOML, for all nodes or per pool", () => {
        const config = configOf({
            containerd: "oom_score = -500",
            workerPools: { gpu: { count: 1, containerd: nvidia } },
        });

        assert.equal(config.containerd, "oom_score = -500");
        assert.equal(config.workerPools["gpu"]?.containerd, nvidia);
    });

    it("are empty by default", () => {
        const config = configOf({ workerPools: { gpu: { count: 1 } } });

        assert.deepEqual([config.containerd, config.workerPools["gpu"]?.containerd], ["", ""]);
    });

    const refused: { title: string; given: string; expected: RegExp }[] = [
        { title: "invalid TOML", given: "[debug]\nlevel = debug", expected: /^invalid TOML, line 2: Expected/ },
        {
            title: "an unknown key",
            given: "oom = 1",
            expected: /^oom is not a key of containerd [\d.]+; see the containerd doc/,
        },
        {
            title: "an unknown plugin",
            given: '[plugins."io.containerd.cri.v1.runtimes"]\nenable_selinux = true',
            expected: /runtimes is not a plugin of containerd [\d.]+; did you mean io\.containerd\.cri\.v1\.runtime\?$/,
        },
        {
            title: "a duplicate key",
            given: "temp = '/a'\ntemp = '/b'",
            expected: /^invalid TOML, line 2: Cannot redefine/,
        },
        {
            title: "a version",
            given: "version = 2",
            expected: /^version is always 3 and is set automatically; leave it out$/,
        },
        {
            title: "mirrors, which belong in registryMirrors",
            given: `[plugins."io.containerd.cri.v1.images".registry]\nconfig_path = "/etc/certs.d"`,
            expected:
                /^plugins\.io\.containerd\.cri\.v1\.images\.registry is controlled by the key registryMirrors; set that key instead$/,
        },
        {
            title: "a cgroup driver that differs from the kubelet's",
            given: nvidia.replaceAll("nvidia", "runc").replace("true", "false"),
            expected: /runtimes\.runc\.options\.SystemdCgroup is set automatically to match the kubelet; leave it out$/,
        },
    ];

    refused.forEach(({ title, given, expected }) => {
        it(`refuse ${title}`, () => {
            const [problem, ...others] = problemsOf({ containerd: given });

            assert.match(problem?.replace(/^containerd: /, "") ?? "", expected);
            assert.deepEqual(others, []);
        });
    });

    for (const [imageRepository, pinned, isAccepted] of [
        [undefined, "registry.k8s.io", true],
        [undefined, "registry.example.com/k8s", false],
        ["registry.example.com/k8s", "registry.example.com/k8s", true],
        ["registry.example.com/k8s", "registry.k8s.io", false],
    ] as const) {
        it(`${isAccepted ? "accept" : "refuse"} the pause image of ${pinned} with imageRepository ${imageRepository ?? "unset"}`, () => {
            const image = `${pinned}/pause:${findMinor(software.kubernetes)?.pauseImage ?? ""}`;
            const containerd = `[plugins."io.containerd.cri.v1.images".pinned_images]\nsandbox = "${image}"`;

            const problems = problemsOf({ containerd, ...(imageRepository && { imageRepository }) });

            assert.match(problems.join(), isAccepted ? /^$/ : /^containerd: \S+sandbox is set automatically/);
        });
    }

    it("name the pool in an error about a pool", () => {
        assert.deepEqual(problemsOf({ workerPools: { gpu: { count: 1, containerd: "version = 2" } } }), [
            "workerPools: gpu: containerd: version is always 3 and is set automatically; leave it out",
        ]);
    });
});
