import assert from "node:assert/strict";
import type { KubernetesObject } from "../../../../components/addons/releases/objects";
import { upgradedCrds } from "../../../../components/addons/releases/ownership";
import { fieldManager } from "../../../../components/addons/releases/release";

function crd(version: string, manager: string = fieldManager, field = "f:versions"): KubernetesObject {
    const annotations = { "gateway.networking.k8s.io/bundle-version": version };
    const managedFields = [{ manager, fieldsV1: { "f:spec": { [field]: {} } } }];
    return {
        apiVersion: "apiextensions.k8s.io/v1",
        kind: "CustomResourceDefinition",
        metadata: { name: "gateways", annotations, managedFields },
    };
}

describe("a CRD of Gateway API", () => {
    for (const [title, live, isLeftAlone] of [
        ["of an older release", crd("v1.4.0"), false],
        ["of the same release", crd("v1.5.1"), false],
        ["of a newer release", crd("v1.10.0"), true],
        ["that Helm has applied", crd("v1.5.1", "helm"), true],
        ["whose conversion a controller has set", crd("v1.5.1", "controller", "f:conversion"), false],
    ] as const) {
        it(`${title} is ${isLeftAlone ? "left alone" : "applied"}`, () => {
            assert.deepEqual(upgradedCrds([live], [crd("v1.5.1")]), isLeftAlone ? [live] : []);
        });
    }
});
