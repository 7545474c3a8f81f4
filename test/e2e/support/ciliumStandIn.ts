import { stringify } from "yaml";
import { partsOf, software } from "../../../base/software";
import { flannelManifest } from "../../../components/addons/flannel";

const pause = `registry.k8s.io/pause:${partsOf(software.kubernetes).pauseImage}`;
const head = { apiVersion: "admissionregistration.k8s.io/v1", metadata: { name: "idle-agents" } };
const expression = `[
    JSONPatch{op: "remove", path: "/spec/initContainers"},
    JSONPatch{op: "replace", path: "/spec/containers", value: [{"name": "cilium-agent", "image": "${pause}"}]}
]`;
const policy = {
    reinvocationPolicy: "Never",
    matchConstraints: {
        objectSelector: { matchLabels: { "k8s-app": "cilium" } },
        resourceRules: [{ apiGroups: [""], apiVersions: ["v1"], operations: ["CREATE"], resources: ["pods"] }],
    },
    matchConditions: [{ name: "own", expression: 'object.spec.containers[0].image.startsWith("quay.io/cilium/")' }],
    mutations: [{ patchType: "JSONPatch", jsonPatch: { expression } }],
};

/** For machines without Cilium's images: agents with its own image do nothing, and flannel does their work. */
export const ciliumStandIn: string = [
    stringify({ ...head, kind: "MutatingAdmissionPolicy", spec: policy }),
    stringify({ ...head, kind: "MutatingAdmissionPolicyBinding", spec: { policyName: head.metadata.name } }),
    flannelManifest({ podSubnet: "10.244.0.0/16" }),
].join("---\n");
