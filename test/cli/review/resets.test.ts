import assert from "node:assert/strict";
import { happenings } from "../../../cli/review/happenings";
import { encodeAnnouncement } from "../../../components/changes/announcement";
import type { Effect } from "../../../config/effects";

const host = "kubeadm:platforms:HostMachine$command:local:Command::machines";
const restart = { nodes: ["worker-1"], text: "the kubelet restarts", cause: "kubelet" };
const replacement = { ...restart, text: "announced", dataLost: "all" };

const cases: readonly (readonly [string, string, readonly Effect[], RegExp])[] = [
    ["a host", `${host}-worker-1`, [], /^worker-1: .*drained.* is reset/],
    ["a host whose kubelet restarts too", `${host}-worker-1`, [restart], /^worker-1: .* is reset/],
    ["a host that an edit replaces", `${host}-worker-1`, [replacement], /^worker-1: announced$/],
    [
        "a host in a restore",
        `${host}-admin`,
        [{ ...replacement, nodes: ["all machines"] }],
        /^all machines: announced$/,
    ],
    [
        "an instance",
        "kubeadm:platforms:AwsMachine$aws:ec2/instance:Instance::machines-etcd-2",
        [],
        /^etcd-2: .* is replaced$/,
    ],
    ["an admission", "kubeadm:index:Node$command:remote:Command::gpu-1-admit", [], /^gpu-1: .*leaves the cluster$/],
    ["a harmless step", "kubeadm:index:Node$command:remote:Command::control-plane-1-settle", [], /^$/],
];

describe("the irreversible changes in a plan that replaces", () => {
    for (const [title, resource, effects, expected] of cases) {
        it(title, () => {
            const steps = [{ op: "replace", urn: `urn:pulumi:dev::project::${resource}` }];
            const diagnostics = effects.map((effect) => ({
                severity: "info",
                message: encodeAnnouncement({ effect }),
            }));

            const final = happenings({ steps, diagnostics }).filter(({ isFinal }) => isFinal);

            assert.match(final.map(({ nodes, what }) => `${nodes.join()}: ${what}`).join("\n"), expected);
        });
    }
});
