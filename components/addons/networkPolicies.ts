import { flannelImages, networkPoliciesImage } from "../../base/software";
import { multiDocument, yamlDocument } from "../../base/yamlDocument";

// These names differ from upstream's, so that they do not collide with objects that the user installed.
const name = "network-policies";
const role = `pulumi-kubeadm:${name}`;
const namespace = "kube-system";
const labels = { "k8s-app": name };
const rbac = "rbac.authorization.k8s.io";

/**
 * The manifest for kube-network-policies. Compared with upstream's install.yaml, it grants fewer permissions and adds a
 * sidecar that detects lost nftables rules.
 */
export function networkPoliciesManifest(): string {
    return multiDocument(...[serviceAccount, clusterRole, clusterRoleBinding, daemonSet].map(yamlDocument));
}

const serviceAccount = { apiVersion: "v1", kind: "ServiceAccount", metadata: { name, namespace, labels } };

const clusterRole = {
    apiVersion: `${rbac}/v1`,
    kind: "ClusterRole",
    metadata: { name: role, labels },
    rules: [
        { apiGroups: [""], resources: ["pods", "namespaces"], verbs: ["list", "watch"] },
        { apiGroups: ["networking.k8s.io"], resources: ["networkpolicies"], verbs: ["list", "watch"] },
    ],
};

const clusterRoleBinding = {
    apiVersion: `${rbac}/v1`,
    kind: "ClusterRoleBinding",
    metadata: { name: role, labels },
    roleRef: { apiGroup: rbac, kind: "ClusterRole", name: role },
    subjects: [{ kind: "ServiceAccount", name, namespace }],
};

const onlyNetwork = { allowPrivilegeEscalation: false, capabilities: { drop: ["ALL"], add: ["NET_ADMIN"] } };

const enforcer = {
    name,
    image: networkPoliciesImage,
    command: ["/bin/netpol"],
    args: ["--hostname-override=$(NODE_NAME)", "--metrics-bind-address=127.0.0.1:9080"],
    env: [{ name: "NODE_NAME", valueFrom: { fieldRef: { fieldPath: "spec.nodeName" } } }],
    resources: { requests: { cpu: "50m", memory: "50Mi" } },
    securityContext: onlyNetwork,
    volumeMounts: [{ name: "nri", mountPath: "/var/run/nri" }],
};

// This sidecar script restarts kube-network-policies when a firewall reload has flushed the nftables rules. Otherwise
// the rules could stay missing for up to an hour. The sidecar runs in flannel's image, which provides a shell.
const watch = `while sleep 5; do
  if nft list table inet kube-network-policies >/dev/null 2>&1; then
    seen=yes
  elif [ "$seen" ]; then
    echo "the rules are gone"
    seen=
    busybox pkill netpol
  fi
done`;

const rulesWatch = {
    name: "rules-watch",
    image: flannelImages[0],
    command: ["sh", "-c", watch],
    resources: { requests: { cpu: "5m", memory: "10Mi" } },
    securityContext: { ...onlyNetwork, readOnlyRootFilesystem: true },
};

const daemonSet = {
    apiVersion: "apps/v1",
    kind: "DaemonSet",
    metadata: { name, namespace, labels },
    spec: {
        selector: { matchLabels: labels },
        updateStrategy: { type: "RollingUpdate", rollingUpdate: { maxUnavailable: "10%" } },
        template: {
            metadata: { labels },
            spec: {
                nodeSelector: { "kubernetes.io/os": "linux" },
                hostNetwork: true,
                shareProcessNamespace: true,
                priorityClassName: "system-node-critical",
                serviceAccountName: name,
                tolerations: [{ operator: "Exists" }],
                terminationGracePeriodSeconds: 10,
                containers: [enforcer, rulesWatch],
                // containerd's NRI socket, which reports a pod's IP address before the API server knows it.
                volumes: [{ name: "nri", hostPath: { path: "/var/run/nri", type: "DirectoryOrCreate" } }],
            },
        },
    },
};
