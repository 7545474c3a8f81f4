import assert from "node:assert/strict";
import { deploy } from "../../support/mockProgram";
import type { RegisteredResource } from "../../support/mockPulumi";

describe("the record of the state", () => {
    let resources: readonly RegisteredResource[];

    before(async () => {
        const { engine } = await deploy({ controlPlaneNodes: 3, storage: "local-path", deletionProtection: true });
        resources = await engine.resources();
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

    it("can be destroyed without deletionProtection, like all other resources", async () => {
        const { engine } = await deploy({ deletionProtection: false });

        assert.deepEqual(protectedAmong(await engine.resources()), []);
    });
});

function protectedAmong(resources: readonly RegisteredResource[]): string[] {
    return resources.filter(({ isProtected }) => isProtected).map(({ name }) => name);
}
