import assert from "node:assert/strict";
import * as pulumi from "@pulumi/pulumi";
import { userReleases } from "../../../components/addons/releases/userReleases";
import { knownAddonArgs } from "../../../components/kubeadmCluster/addonArgs";
import { configOf } from "../../support/configOf";

// The SDK's types leave out its marker for unknown values.
const pending = (pulumi as unknown as { unknown: object }).unknown;

describe("knownAddonArgs", () => {
    it("keeps entries whose values are unknown in a preview", () => {
        const known = knownAddonArgs("dev", {
            manifests: [{ name: "a", yaml: pending }],
            charts: [{ name: "b", url: "https://example.com/b.tgz", sha256: "a".repeat(64), values: { id: pending } }],
            addonSecrets: { a: { TOKEN: pending }, b: pending },
        });

        assert.deepEqual(
            userReleases(configOf(known)).map(({ name }) => name),
            ["a", "b"],
        );
    });

    it("refuses a name that is unknown in a preview", () => {
        assert.throws(() => knownAddonArgs("dev", { charts: [{ name: pending }] }), /charts\.0\.name: must be known/);
    });
});
