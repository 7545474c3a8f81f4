import assert from "node:assert/strict";
import { ownerKey } from "../../../components/addons/releases/release";
import { isBuiltIn } from "../../../components/cluster/completeRotation";

describe("isBuiltIn", () => {
    const helm = "meta.helm.sh/release-name";
    const cases: [string, Record<string, string>, boolean][] = [
        ["kubeadm", {}, true],
        ["pulumi-kubeadm", {}, true],
        ["kubectl", {}, false],
        ["pulumi-kubeadm", { [ownerKey]: "traefik" }, true],
        ["pulumi-kubeadm", { [ownerKey]: "shop" }, false],
        ["helm", { [helm]: "cilium" }, true],
        ["helm", { [helm]: "shop" }, false],
    ];
    for (const [manager, annotations, expected] of cases) {
        it(`is ${expected} for a workload managed by ${manager} with ${JSON.stringify(annotations)}`, () => {
            const metadata = { name: "app", annotations, managedFields: [{ manager }] };

            assert.equal(
                isBuiltIn({ apiVersion: "apps/v1", kind: "Deployment", metadata }, ["traefik", "cilium"]),
                expected,
            );
        });
    }
});
