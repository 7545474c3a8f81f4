import assert from "node:assert/strict";
import { configuredProgram } from "../../support/configuredProgram";
import type { RegisteredResource } from "../../support/mockPulumi";
import { MockStack } from "../../support/mockStack";

describe("the record of the state", () => {
    let stack: MockStack;
    let resources: readonly RegisteredResource[];

    before(async () => {
        stack = new MockStack(configuredProgram, { controlPlaneNodes: 3, workerNodes: 1, storage: "local-path" });
        resources = await stack.up({ deletionProtection: true });
    });

    after(() => {
        stack.remove();
    });

    it("depends on all other resources, so that it is written last and deleted first", () => {
        const record = resources.find(({ name }) => name === "stack-state-record") ?? assert.fail("no record");
        const earlier = new Set([record.urn]);
        for (const urn of earlier) {
            resources.find((each) => each.urn === urn)?.options.dependsOn.forEach((each) => earlier.add(each));
        }

        const others = resources.filter(({ type, urn }) => !type.startsWith("kubeadm:") && !earlier.has(urn));

        assert.deepEqual(
            others.map(({ name }) => name),
            [],
        );
    });

    it("is protected by deletionProtection, with the keys that the cluster cannot do without", () => {
        assert.deepEqual(protectedAmong(resources), [
            "stack-pki-encryption-seed",
            "stack-pki-etcd-key",
            "stack-pki-front-proxy-key",
            "stack-pki-kubernetes-key",
            "stack-pki-service-account-key",
            "stack-state-record",
        ]);
    });

    it("can be destroyed once deletionProtection is off, like all other resources", async () => {
        assert.deepEqual(protectedAmong(await stack.up({ deletionProtection: false })), []);
    });
});

function protectedAmong(resources: readonly RegisteredResource[]): string[] {
    return resources.filter(({ isProtected }) => isProtected).map(({ name }) => name);
}
