import assert from "node:assert/strict";
import { gunzipSync } from "node:zlib";
import { configuredProgram } from "../../support/configuredProgram";
import type { RegisteredResource } from "../../support/mockPulumi";
import { MockStack } from "../../support/mockStack";
import { programLog } from "../../support/programLog";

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

    it("accepts only the claims of this update and the one before", async () => {
        const claim = (): string => (JSON.parse(stack.read("record") ?? "") as { claim: string }).claim;
        const earlier = claim();

        const record = (await stack.up({ workerNodes: 2 })).find(({ name }) => name === "stack-state-record");

        const [, packed = ""] = /^REMOTE_SCRIPT='(.*)'$/m.exec(String(record?.inputs["stdin"])) ?? [];
        assert.ok(gunzipSync(Buffer.from(packed, "base64")).includes(`CLAIMS=('${earlier}' '${claim()}')`));
    });

    it("loses its protection only with an announcement", async () => {
        const log = await programLog("preview", () => stack.up({ deletionProtection: false }));

        assert.match(JSON.stringify(log), /turned off.*\(deletionProtection\)/);
    });

    it("can be destroyed once deletionProtection is off, like all other resources", async () => {
        assert.deepEqual(protectedAmong(await stack.up({ deletionProtection: false })), []);
    });
});

function protectedAmong(resources: readonly RegisteredResource[]): string[] {
    return resources.filter(({ isProtected }) => isProtected).map(({ name }) => name);
}
