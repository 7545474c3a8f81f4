import assert from "node:assert/strict";
import { reviewOf } from "../../../cli/review/review";

describe("the review of named kubeconfigs", () => {
    const types = "urn:pulumi:dev::shop::kubeadm:index:Kubeconfigs$kubeadm:index:Kubeconfig";
    const urn = `${types}::kubeconfig-alice`;
    const newState = { inputs: { rights: "edit in shop", days: 90 } };
    const certificate = { op: "replace", urn: `${types}$tls:Cert::kubeconfig-alice`, newState: { parent: urn } };

    for (const [steps, text, final] of [
        [[{ op: "create", urn, newState }], "is granted edit in shop, for 90 days", false],
        [[{ op: "update", urn, newState }, certificate], "changes to edit in shop, for 90 days", false],
        [[certificate], "gets a new certificate, so its users need a new copy", false],
        [[{ op: "delete", urn }], "is revoked", true],
    ] as const) {
        it(`says that one ${text}`, () => {
            const { happens } = reviewOf("dev", { steps, diagnostics: [] });

            assert.deepEqual(
                happens.map(({ what, isFinal }) => [what, isFinal]),
                [[`kubeconfig alice ${text}`, final]],
            );
        });
    }
});
