import assert from "node:assert/strict";
import { parse } from "yaml";
import { kubeProxyPatch } from "../../../components/addons/kubeProxy";

describe("kubeProxyPatch", () => {
    const containers = [{ name: "kube-proxy", resources: { requests: { cpu: "100m" } } }];
    const request = { spec: { template: { spec: { containers } } } };

    (
        [
            { kubernetesVersion: "1.37.1", kubeProxyMode: "auto", expected: [request] },
            { kubernetesVersion: "1.37.1", kubeProxyMode: "iptables", expected: [request] },
            { kubernetesVersion: "1.37.1", kubeProxyMode: "none", expected: [] },
            { kubernetesVersion: "1.36.4", kubeProxyMode: "nftables", expected: [] },
        ] as const
    ).forEach(({ expected, ...config }) => {
        const what = expected.length === 0 ? "nothing" : "processor time";
        it(`requests ${what} in mode ${config.kubeProxyMode} on Kubernetes ${config.kubernetesVersion}`, () => {
            const patches = Object.values(kubeProxyPatch(config)).map((text): unknown => parse(text));

            assert.deepEqual(patches, expected);
        });
    });

    it("is applied before the user's own patches", () => {
        const [own = ""] = Object.keys(kubeProxyPatch({ kubernetesVersion: "1.37.1", kubeProxyMode: "auto" }));

        const names = ["kubeproxydaemonset.yaml", "kubeproxydaemonset+merge.yaml", "kubeproxydaemonset0.yaml", own];
        assert.equal(names.sort()[0], own);
    });
});
