import assert from "node:assert/strict";
import { diskFindings, roomFindings } from "../../../../cli/setup/checks/room";
import { configOf } from "../../../support/configOf";

describe("the CPU and memory capacity for a local cluster", () => {
    const cases = [
        { title: "is accepted if it is sufficient", cpus: 2, memoryMebibytes: 7900, expected: [] },
        {
            title: "is refused if it is too small for a control plane",
            cpus: 1,
            memoryMebibytes: 1024,
            expected: [
                "problem this computer has 1 CPU; a control plane needs 2",
                "problem this computer has 1024 MiB of memory; a control plane needs 1700 MiB",
            ],
        },
        {
            title: "gets a note if it is low for the number of nodes",
            cpus: 4,
            memoryMebibytes: 3900,
            expected: [
                "note 3.8 GB of memory may be too little for this cluster, which uses about 5.8 GB; consider fewer nodes",
            ],
        },
    ];
    cases.forEach(({ title, expected, ...room }) => {
        it(title, () => {
            const findings = roomFindings(configOf({}), { ...room, folders: [] });

            assert.deepEqual(
                findings.map(({ isProblem, text }) => `${isProblem ? "problem" : "note"} ${text}`),
                expected,
            );
        });
    });
});

describe("the required disk space", () => {
    const cache = { path: "/home/me/.cache", device: 1, freeMebibytes: 10240, neededMebibytes: 9216 };
    const docker = { path: "/var/lib/docker", freeMebibytes: 10240, neededMebibytes: 2048 };

    it("is summed for folders on the same device", () => {
        assert.deepEqual(diskFindings([cache, { ...docker, device: 1 }]), [
            {
                isProblem: true,
                text: "this computer has 10.0 GB of free disk space for /home/me/.cache and /var/lib/docker; 11.0 GB are needed",
            },
        ]);
    });

    it("is checked separately for different devices", () => {
        assert.deepEqual(diskFindings([cache, { ...docker, device: 2 }]), []);
    });
});
