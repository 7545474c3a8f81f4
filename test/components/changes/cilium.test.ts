import assert from "node:assert/strict";
import { type ClusterFacts, facts } from "../../../components/changes/clusterFacts";
import { neverRestored } from "../../../components/changes/restores";
import { validateUpdate } from "../../../components/changes/updateRules";
import { configOf } from "../../support/configOf";
import { chartOf, withCilium } from "../../support/withCilium";

describe("a running Cilium", () => {
    for (const [title, before, after, expected] of [
        ["can be upgraded by one minor version", chartOf("1.19.6"), chartOf("1.20.3"), /^$/],
        ["can be downgraded by one minor version", chartOf("1.20.3"), chartOf("1.19.6"), /^$/],
        ["cannot skip a minor version", chartOf("1.19.6"), chartOf("1.21.0"), /use chart version 1.20 first$/],
        ["cannot skip a minor version to reach the default", chartOf("1.40.0"), {}, /use chart version 1.39 first$/],
        ["lets kube-proxy change its mode", {}, { kubeProxyMode: "iptables" }, /^$/],
        [
            "does not allow removing kube-proxy",
            {},
            { kubeProxyMode: "none" },
            /^kubeProxyMode: auto cannot become none/,
        ],
        ["does not allow adding kube-proxy", { kubeProxyMode: "none" }, {}, /^kubeProxyMode: none cannot become auto/],
    ] as const) {
        it(title, () => {
            assert.match(validateUpdate(factsOf(before), factsOf(after)).join(), expected);
        });
    }
});

function factsOf(given: Record<string, unknown>): ClusterFacts {
    const remembered = { renewals: {}, generations: {}, restore: neverRestored, hosts: {} };
    return facts(configOf({ ...withCilium, ...given }), "api:6443", remembered);
}
