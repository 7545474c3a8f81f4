import { yamlDocument } from "../../base/yamlDocument";
import { addonTolerations } from "./tolerations";

/**
 * The patch's file name. kubeadm applies patches in name order and `#` sorts first, so the user's patches override this
 * one.
 */
const file = "corednsdeployment#own+strategic.yaml";

/**
 * A kubeadm patch that keeps cluster DNS available when a node fails: the CoreDNS pods run on different nodes, and are
 * evicted quickly from a failed node. The spread constraint is omitted if the user's patches define their own, or if
 * the cluster is configured with a single node.
 */
export function corednsPatch(
    patches: Readonly<Record<string, string>>,
    hasOneNode: boolean,
    tolerations = addonTolerations(),
): Record<string, string> {
    const isSpread = Object.entries(patches).some(
        ([name, content]) => name.startsWith("corednsdeployment") && content.includes("topologySpreadConstraints"),
    );
    // A patch replaces the whole list of tolerations, so this list repeats kubeadm's.
    const spec = { tolerations, ...(isSpread || hasOneNode ? {} : { topologySpreadConstraints: [onDifferentNodes] }) };
    return { [file]: yamlDocument({ spec: { template: { spec } } }) };
}

// Spreads the CoreDNS pods across nodes. A new cluster has one node at first, so `minDomains` makes the second pod
// wait for another node. `matchLabelKeys` keeps old pods from blocking new ones in a rollout.
const onDifferentNodes = {
    topologyKey: "kubernetes.io/hostname",
    maxSkew: 1,
    minDomains: 2,
    whenUnsatisfiable: "DoNotSchedule",
    nodeTaintsPolicy: "Honor",
    labelSelector: { matchLabels: { "k8s-app": "kube-dns" } },
    matchLabelKeys: ["pod-template-hash"],
};
