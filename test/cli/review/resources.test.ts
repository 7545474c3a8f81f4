import assert from "node:assert/strict";
import { unannouncedRefreshes } from "../../../cli/review/resources";
import { instanceRefresh } from "../../../components/changes/poolInstances";

describe("unannounced instance refreshes", () => {
    const cases: [op: string, announced: string[], expected: string[]][] = [
        ["update", [], ["instances of batch, gpu"]],
        ["replace", [], ["instances of batch, gpu"]],
        ["update", ["batch-large", "gpu"], ["instances of batch"]],
        ["update", ["batch", "gpu"], []],
        ["create", [], []],
        ["delete", [], []],
    ];
    for (const [op, announced, expected] of cases) {
        it(`are [${expected.join()}] on ${op} of the launch templates, with [${announced.join()}] announced`, () => {
            const steps = ["gpu", "batch"].map((pool) => ({
                op,
                urn: `urn:pulumi:dev::pulumi-kubeadm::aws:ec2/launchTemplate:LaunchTemplate::${pool}`,
            }));

            const effects = unannouncedRefreshes(steps, instanceRefresh(announced, "kubelet"));

            assert.deepEqual(
                effects.flatMap(({ nodes }) => nodes),
                expected,
            );
        });
    }
});
