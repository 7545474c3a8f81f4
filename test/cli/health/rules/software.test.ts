import assert from "node:assert/strict";
import { recommended } from "../../../../base/overrides";
import { checkHealth } from "../../../../cli/health/checkHealth";
import { memberOn } from "../../../../cli/health/rules/etcd";
import { defaultLimits } from "../../../../cli/health/rules/rule";
import { describedCluster, seenCluster } from "../../../support/seenCluster";

describe("the health rule for software", () => {
    const seen = seenCluster(describedCluster());
    const etcd = memberOn("control-plane-1", seen)?.version ?? "";
    const notes = (software: Record<string, string>, isBuiltOffline = false): string => {
        const versions = { kubernetesVersion: "1.36.4", software: { ...software, etcd: software["etcd"] ?? etcd } };
        return checkHealth({ ...describedCluster(), versions, isBuiltOffline, hasFlannel: true }, seen, defaultLimits)
            .map(({ severity, what, repair }) => `${severity}: ${what}; ${repair}`)
            .join("\n");
    };

    it("names what is outdated and in use, with the setting that updates it", () => {
        assert.match(
            notes({}),
            /^note: .*containerd 2\.3\.7, runc 1\.4\.3; set software: \{containerd: [\d.]+, runc: [\d.]+\}/,
        );
        assert.equal(notes({ ...recommended, etcd }), "");
    });

    it("names images that are not what their tag says", () => {
        assert.match(
            notes({ ...recommended, etcd: "3.6.1" }, true),
            new RegExp(`etcd 3.6.1 is ${etcd}, flannel's CNI`),
        );
    });
});
