import { yamlDocument } from "../../base/yamlDocument";
import { addonTolerations } from "./tolerations";

/**
 * The patch's file name. kubeadm applies patches in name order and `#` sorts first, so the user's patches override this
 * one.
 */
const file = "corednsdeployment#own+strategic.yaml";

/**
 * On SIGTERM, CoreDNS closes its readiness port and answers queries for 5 s more. The probe must fail within that time:
 * only then does kube-proxy delete the pod's conntrack entries, which direct queries from reused source ports to it.
 * The long timeout keeps a pod that is merely slow ready for 30 s.
 */
export const corednsReadinessProbe = { periodSeconds: 1, timeoutSeconds: 15, failureThreshold: 2 };

/**
 * A kubeadm patch that keeps cluster DNS available when a pod stops or a node fails. The CoreDNS pods run on different
 * nodes, and are evicted quickly from a failed node. The spread constraint is omitted if the user's patches define
 * their own, or if the cluster is configured with a single node.
 */
export function corednsPatch(
    patches: Readonly<Record<string, string>>,
    hasOneNode: boolean,
    tolerations = addonTolerations(),
): Record<string, string> {
    const isSpread = Object.entries(patches).some(
        ([name, content]) => name.startsWith("corednsdeployment") && content.includes("topologySpreadConstraints"),
    );
    const spec = {
        containers: [{ name: "coredns", readinessProbe: corednsReadinessProbe }],
        // A patch replaces the whole list of tolerations, so this list repeats kubeadm's.
        tolerations,
        ...(isSpread || hasOneNode ? {} : { topologySpreadConstraints: [onDifferentNodes] }),
    };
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
