import assert from "node:assert/strict";
import type { LiveObject } from "../../../../cli/health/objectEdits";
import { objectOf, pathOf, stubOf } from "../../../../cli/stack/ownedObjects";
import { diagnose, editedBy, inventoryWith } from "../../../support/diagnosis";

const metadata = {};
const proxy = { ...objectOf(stubOf("DaemonSet", "kube-proxy"), "settle"), manager: "kubeadm" } as const;
const corefile = objectOf(stubOf("ConfigMap", "coredns"), "settle");
const nodeDns = objectOf(stubOf("DaemonSet", "node-dns"), "dns");
const app = { ...objectOf(stubOf("Deployment", "app"), "addon-app-install"), manager: "pulumi-kubeadm-addon" } as const;

describe("the health rule for objects", () => {
    for (const [title, object, live, expected] of [
        ["accepts an intact object", proxy, { [proxy.path]: { metadata } }, /^$/],
        ["reports a release without pods", app, { [app.path]: { metadata } }, /^wrong.*0 of 1 pods available/],
        [
            "restores a stopped built-in addon",
            app,
            { [app.path]: { metadata, spec: { replicas: 0 } } },
            /^wrong.*step addon-app-install/,
        ],
        [
            "accepts a user's entry that is scaled to 0",
            { ...app, allowsEdits: true },
            { [app.path]: { metadata, spec: { replicas: 0 } } },
            /^$/,
        ],
        ["restores a deleted object", proxy, {}, /^wrong.*is missing \[object \S+kube-proxy, step settle, step dns]$/],
        [
            "restores an edited object",
            proxy,
            { [proxy.path]: editedBy("kubectl", "spec.a") },
            /^wrong.*edited: spec.a by kubectl \[object /,
        ],
        [
            "accepts an ignored edit",
            proxy,
            { [proxy.path]: editedBy("kubectl", "spec.a", { "pulumi-kubeadm/ignore": "true" }) },
            /^$/,
        ],
        [
            "resumes an interrupted repair",
            proxy,
            { [proxy.path]: editedBy("kubeadm", "spec.a", { "pulumi-kubeadm/repairing": "true" }) },
            /has not finished \[object /,
        ],
        [
            "keeps an edited Corefile",
            corefile,
            { [corefile.path]: editedBy("kubectl", "data.Corefile") },
            /^note.*\[]$/,
        ],
        [
            "repairs nothing from an outdated state",
            proxy,
            { [pathOf(stubOf("ConfigMap", "pulumi-kubeadm-state"))]: { metadata, data: { serial: "2" } } },
            /^wrong.*is outdated.*\[]$/,
        ],
        [
            "finds another configuration under the same serial",
            proxy,
            { [pathOf(stubOf("ConfigMap", "pulumi-kubeadm-state"))]: { metadata, data: { serial: "1", digest: "e" } } },
            /^wrong.*updated from another copy/,
        ],
        [
            "expects no node-dns without CoreDNS",
            nodeDns,
            { [pathOf(stubOf("Deployment", "coredns"))]: { metadata, spec: { replicas: 0 } } },
            /^note.*scaled to 0 \[]$/,
        ],
        [
            "accepts the user's metrics API",
            objectOf(stubOf("Deployment", "a"), "metrics-server-start"),
            {
                "/apis/apiregistration.k8s.io/v1/apiservices/v1beta1.metrics.k8s.io": {
                    metadata,
                    spec: { service: { namespace: "shop", name: "own" } },
                },
            },
            /^$/,
        ],
    ] as const) {
        it(title, () => {
            const { manifest } = object;
            const value = new Map(
                Object.entries<LiveObject>(live).map(([path, each]) => [
                    path,
                    { ...manifest, ...each, metadata: { ...manifest.metadata, ...each.metadata } },
                ]),
            );

            assert.match(diagnose({ objects: { value } }, inventoryWith({ objects: [object] })), expected);
        });
    }

    it("does not mistake a failed request for a deletion", () => {
        assert.match(
            diagnose({ objects: { problem: "timed out" } }, inventoryWith({ objects: [proxy] })),
            /^unknown.*\[]$/,
        );
    });
});
