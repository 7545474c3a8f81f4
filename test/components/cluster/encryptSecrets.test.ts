import assert from "node:assert/strict";
import { nameOf } from "../../../cli/review/preview";
import { mockCluster } from "../../support/mockCluster";
import type { MockPulumi } from "../../support/mockPulumi";

const ofEach = (step: string): string[] => [1, 2, 3].map((number) => `control-plane-${number}-${step}`);

describe("the steps that encrypt Secrets", () => {
    let engine: MockPulumi;

    before(async () => {
        const admissions = { "control-plane-1": { machine: "stdout of machines-control-plane-1", since: "2026" } };
        engine = await mockCluster({ controlPlaneNodes: 3, encryptionKeyVersion: 2 }, { keyVersion: 1, admissions });
    });

    it("copy keys only to control planes", async () => {
        const steps = (await engine.resources()).filter(({ inputs }) => /^KEYS=/m.test(String(inputs.stdin)));

        assert.deepEqual(
            steps.map(({ name }) => name),
            [...ofEach("keys"), ...ofEach("encrypt")].sort(),
        );
    });

    for (const [step, kind, expected] of [
        ["dev-init", "-keys", ["control-plane-1-keys"]],
        ["control-plane-2-join", "-keys", ["control-plane-2-keys"]],
        ["control-plane-1-encrypt", "-membership", ofEach("membership")],
        ["dev-secrets", "-encrypt", ofEach("encrypt")],
    ] as const) {
        it(`make ${step} wait for ${expected.join(", ")}`, async () => {
            const { dependsOn } = (await engine.resource(step)).options;

            assert.deepEqual(
                dependsOn
                    .map(nameOf)
                    .filter((name) => name.endsWith(kind))
                    .sort(),
                expected,
            );
        });
    }

    it("keep a running API server's key, and start a new API server with the key that all control planes have", async () => {
        const steps = await Promise.all(
            ["control-plane-1-keys", "control-plane-2-keys", "control-plane-2-encrypt"].map((name) =>
                engine.resource(name),
            ),
        );

        assert.deepEqual(
            steps.map(({ inputs }) => /^LEAST_VERSION='(.*)'$/m.exec(String(inputs.stdin))?.[1]),
            ["0", "1", "2"],
        );
    });
});
