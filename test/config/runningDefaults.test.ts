import assert from "node:assert/strict";
import { defaultChart } from "../../base/cilium";
import { withRunningDefaults } from "../../config/runningDefaults";
import { configOf, textsOf } from "../support/configOf";
import { chartOf, withCilium } from "../support/withCilium";

const earlier = { ciliumVersion: "1.20.0" };

describe("the defaults for Cilium's chart and Hubble's renewal", () => {
    for (const [title, given, running, expected] of [
        ["are the current ones in a new cluster", {}, undefined, [undefined, undefined]],
        ["stay in a cluster of an earlier release", {}, earlier, ["1.20.0", false]],
        ["are overridden by the config keys", { ...chartOf("1.20.3"), hubbleRenewal: true }, earlier, ["1.20.3", true]],
        ["do not apply to another pod network", { cni: "flannel" }, earlier, [undefined, undefined]],
    ] as const) {
        it(title, () => {
            const config = configOf(withRunningDefaults(textsOf({ ...withCilium, ...given }), running));

            assert.deepEqual([config.ciliumChart?.version, config.hubbleRenewal], expected);
        });
    }

    it("give the second update of a new cluster the same configuration as the first", () => {
        const texts = textsOf(withCilium);

        const second = withRunningDefaults(texts, { ciliumVersion: defaultChart.version, hubbleRenewal: true });

        assert.deepEqual(configOf(second), configOf(withRunningDefaults(texts)));
    });
});
