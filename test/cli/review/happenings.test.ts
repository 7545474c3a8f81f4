import assert from "node:assert/strict";
import { happenings } from "../../../cli/review/happenings";

const node = "urn:pulumi:dev::pulumi-kubeadm::kubeadm:index:Node::worker-1";

describe("the review text for a step that runs again", () => {
    for (const [step, what] of [
        ["membership", "the configured labels and taints are applied"],
        ["sysctls", "its kernel parameters are reapplied without a restart"],
        ["drain", "drain runs again"],
    ] as const) {
        it(`describes what ${step} does`, () => {
            const urn = `urn:pulumi:dev::pulumi-kubeadm::kubeadm:index:Node$command:remote:Command::worker-1-${step}`;
            const newState = { parent: node, inputs: { update: "bash" } };

            const told = happenings({ steps: [{ op: "update", urn, newState }], diagnostics: [] });

            assert.deepEqual(
                told.map((each) => [each.nodes, each.what]),
                [[["worker-1"], what]],
            );
        });
    }
});

describe("the review text for snapshot uploads", () => {
    const uploads = "urn:pulumi:dev::pulumi-kubeadm::kubeadm:index:SnapshotUploads";

    for (const [op, words] of [
        ["create", /^etcd-1: uploads its etcd snapshots to S3, /],
        ["update", /^etcd-1: .* with the new settings/],
        ["delete", /^etcd-1: stops uploading /],
    ] as const) {
        it(`describes what ${op} does`, () => {
            const step = {
                op,
                urn: `${uploads}$command:local:Command::etcd-1-upload`,
                oldState: { parent: `${uploads}::dev-uploads` },
            };

            const told = happenings({ steps: [step], diagnostics: [] });

            assert.match(told.map(({ nodes, what }) => `${nodes.join()}: ${what}`).join(), words);
        });
    }
});

describe("the review of a new cluster", () => {
    for (const platform of ["Local", "Hosts", "Aws"]) {
        it(`names the platform ${platform} first, and lets only nodes join`, () => {
            const steps = [
                `platforms:${platform}::dev`,
                "index:Cluster::dev",
                "index:Node::control-plane-1",
                "index:LoadBalancer::load-balancer",
            ].map((name) => ({ op: "create", urn: `urn:pulumi:dev::pulumi-kubeadm::kubeadm:${name}` }));

            const [first, ...others] = happenings({ steps, diagnostics: [] });

            assert.match(first?.what ?? "", new RegExp(`platform ${platform.toLowerCase()}`));
            assert.deepEqual(
                others.map(({ nodes, what }) => [nodes.join(), what.includes("joins")]),
                [
                    ["load-balancer", false],
                    ["control-plane-1", true],
                ],
            );
        });
    }
});
