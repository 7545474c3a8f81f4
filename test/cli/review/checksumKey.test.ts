import assert from "node:assert/strict";
import { checksumKeyOf } from "../../../cli/review/checksumKey";
import type { ExportedResource } from "../../../cli/stack/cluster";
import { snapshotKey } from "../../../components/pki/encryptionKeys";
import { Pki } from "../../../components/pki/pki";
import { mockPulumi } from "../../support/mockPulumi";
import { tlsOutputs } from "../../support/tlsOutputs";

describe("the key of a review's checksums", () => {
    it("depends on the cluster's seed, and is no other key", async () => {
        const [one, other] = [checksumKeyOf(await stateWith("one")), checksumKeyOf(await stateWith("other"))];

        assert.match(one, /^[0-9a-f]{64}$/);
        assert.notEqual(one, other);
        assert.notEqual(one, snapshotKey("one"));
    });

    it("depends neither on the order of the state nor on other passwords", async () => {
        const state = [...(await stateWith("one")), ...(await stateWith("other"))];
        const type = "random:index/randomPassword:RandomPassword";
        const own = { urn: `urn:pulumi:dev::shop::${type}::my-encryption-seed`, type, outputs: outputsOf("mine") };

        assert.equal(checksumKeyOf([...state, own].reverse()), checksumKeyOf(state));
    });

    it("is empty before the first update", () => {
        assert.equal(checksumKeyOf([]), "");
    });
});

async function stateWith(seed: string): Promise<ExportedResource[]> {
    const engine = await mockPulumi({ outputs: tlsOutputs });
    new Pki("dev-pki", { etcd: "stacked", renewBeforeDays: 90 });
    return (await engine.resources()).map(({ urn, type }) => ({ urn, type, outputs: outputsOf(seed) }));
}

function outputsOf(result: string): object {
    return { result };
}
