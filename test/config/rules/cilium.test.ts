import assert from "node:assert/strict";
import { configOf, problemsOf } from "../../support/configOf";
import { chartOf, withCilium } from "../../support/withCilium";

describe("the keys of Cilium", () => {
    it("accept a pasted chart reference, and kubeProxyMode none", () => {
        const config = configOf({ ...withCilium, kubeProxyMode: "none", ciliumChart: ` v1.20.3@${"A".repeat(64)}\n` });

        assert.deepEqual(config.ciliumChart, { version: "1.20.3", sha256: "a".repeat(64) });
    });

    it("refuse platform local", () => {
        assert.match(problemsOf({ cni: "cilium" }).join(), /^cni: cilium is not supported .* use flannel/);
    });

    for (const [given, expected] of [
        [{ ciliumChart: "1.20.3" }, /^ciliumChart: "1.20.3" is not VERSION@sha256:DIGEST/],
        [chartOf("../1.20.3"), /is not VERSION@sha256:DIGEST/],
        [chartOf("1.9.0"), /^ciliumChart: 1.9.0 is too old; use 1.19.0 or newer$/],
        [{ cni: "flannel", ciliumValues: { MTU: 1400 } }, /^ciliumValues: has no effect with "cni: flannel"/],
        [{ ciliumValues: { kubeProxyReplacement: true } }, /is derived from kubeProxyMode: none/],
        [{ ciliumValues: { namespaceOverride: "cilium" } }, /must run in kube-system/],
        [{ ciliumValues: { "hubble.ui.enabled": true } }, /write \{hubble: \{ui: \{enabled: …\}\}\}$/],
    ] as const) {
        it(`refuse ${JSON.stringify(given)}`, () => {
            assert.match(problemsOf({ ...withCilium, ...given }).join(), expected);
        });
    }
});
