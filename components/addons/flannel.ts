import { createHash } from "node:crypto";
import { ipv4Part, ipv6Part, isDualStack } from "../../base/subnet";
import { flannelImages } from "../../base/software";
import { multiDocument, yamlDocument } from "../../base/yamlDocument";

export interface FlannelArgs {
    readonly podSubnet: string;
}

const namespace = "kube-flannel";
const [flanneld, cniPlugin] = flannelImages;
const labels = { app: "flannel", "k8s-app": "flannel", tier: "node" };
const commonLabels = { "k8s-app": "flannel" };
const rbac = "rbac.authorization.k8s.io";

// flannel's health endpoint. Upstream's port 8081 is often taken on the host network, and flannel exits if it cannot
// listen.
const health = { host: "127.0.0.1", port: 10267 };

const cniConfiguration = {
    name: "cbr0",
    cniVersion: "0.3.1",
    plugins: [
        { type: "flannel", delegate: { hairpinMode: true, isDefaultGateway: true } },
        { type: "portmap", capabilities: { portMappings: true } },
    ],
};

/** The manifest for flannel, based on upstream's kube-flannel.yml. */
export function flannelManifest(args: FlannelArgs): string {
    const settings = configMap(args);
    const pods = daemonSet(checksumOf(settings), isDualStack(args));
    const resources = [podNamespace, serviceAccount, clusterRole, clusterRoleBinding, settings, pods];
    return multiDocument(...resources.map(yamlDocument));
}

const podNamespace = {
    apiVersion: "v1",
    kind: "Namespace",
    metadata: {
        name: namespace,
        labels: { ...commonLabels, "pod-security.kubernetes.io/enforce": "privileged" },
    },
};

const serviceAccount = {
    apiVersion: "v1",
    kind: "ServiceAccount",
    metadata: { name: "flannel", namespace, labels: commonLabels },
};

const clusterRole = {
    apiVersion: `${rbac}/v1`,
    kind: "ClusterRole",
    metadata: { name: "flannel", labels: commonLabels },
    rules: [
        { apiGroups: [""], resources: ["pods"], verbs: ["get"] },
        { apiGroups: [""], resources: ["nodes"], verbs: ["get", "list", "watch"] },
        { apiGroups: [""], resources: ["nodes/status"], verbs: ["patch"] },
    ],
};

const clusterRoleBinding = {
    apiVersion: `${rbac}/v1`,
    kind: "ClusterRoleBinding",
    metadata: { name: "flannel", labels: commonLabels },
    roleRef: { apiGroup: rbac, kind: "ClusterRole", name: "flannel" },
    subjects: [{ kind: "ServiceAccount", name: "flannel", namespace }],
};

// flannel's ConfigMap.
function configMap({ podSubnet }: FlannelArgs): Record<string, unknown> {
    const ipv6 = ipv6Part(podSubnet);
    const network = {
        Network: ipv4Part(podSubnet),
        ...(ipv6 === undefined ? {} : { EnableIPv6: true, IPv6Network: ipv6 }),
        // Use iptables even if kube-proxy uses nftables. In nftables mode, flannel does not restore its rules after a
        // firewall reload flushes them.
        EnableNFTables: false,
        Backend: { Type: "vxlan" },
    };
    return {
        apiVersion: "v1",
        kind: "ConfigMap",
        metadata: { name: "kube-flannel-cfg", namespace, labels },
        data: {
            "cni-conf.json": JSON.stringify(cniConfiguration, null, 2),
            "net-conf.json": JSON.stringify(network, null, 2),
        },
    };
}

/**
 * A checksum of flannel's configuration. As a pod annotation it restarts the pods after a change, which is needed
 * because flannel reads its configuration only at startup.
 */
function checksumOf(settings: Record<string, unknown>): string {
    return createHash("sha256").update(JSON.stringify(settings)).digest("hex").slice(0, 16);
}

function daemonSet(configurationChecksum: string, hasIpv6: boolean): Record<string, unknown> {
    const annotations = { "pulumi-kubeadm/configuration": configurationChecksum };
    return {
        apiVersion: "apps/v1",
        kind: "DaemonSet",
        metadata: { name: "kube-flannel-ds", namespace, labels },
        spec: {
            selector: { matchLabels: { app: "flannel", "k8s-app": "flannel" } },
            updateStrategy: { type: "RollingUpdate", rollingUpdate: { maxUnavailable: "10%" } },
            template: { metadata: { labels, annotations }, spec: podSpec(hasIpv6) },
        },
    };
}

// Passes the node's IPv6 address to flanneld, which would otherwise take the interface's first one, even a public one.
// Kubernetes offers only the list of both addresses, so a shell picks it.
const withIpv6Address = [
    "sh",
    "-c",
    'IFS=,; for ip in $NODE_ADDRESSES; do case $ip in *:*) set -- "$@" "--public-ipv6=$ip";; esac; done; exec "$@"',
    "sh",
];
const nodeAddresses = { name: "NODE_ADDRESSES", valueFrom: { fieldRef: { fieldPath: "status.hostIPs" } } };

function podSpec(hasIpv6: boolean): Record<string, unknown> {
    return {
        affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: linuxNodes } },
        hostNetwork: true,
        priorityClassName: "system-node-critical",
        serviceAccountName: "flannel",
        tolerations: [{ operator: "Exists" }],
        initContainers: [
            {
                name: "install-cni-plugin",
                image: cniPlugin,
                command: ["cp", "-f", "/flannel", "/opt/cni/bin/flannel"],
                volumeMounts: [{ name: "cni-plugin", mountPath: "/opt/cni/bin" }],
            },
            {
                name: "install-cni",
                image: flanneld,
                command: ["cp", "-f", "/etc/kube-flannel/cni-conf.json", "/etc/cni/net.d/10-flannel.conflist"],
                volumeMounts: [{ name: "cni", mountPath: "/etc/cni/net.d" }, configuration],
            },
        ],
        containers: [
            {
                name: "kube-flannel",
                image: flanneld,
                command: [
                    ...(hasIpv6 ? withIpv6Address : []),
                    ...["/opt/bin/flanneld", "--ip-masq", "--kube-subnet-mgr"],
                    ...[`--healthz-ip=${health.host}`, `--healthz-port=${health.port}`],
                    // Select the interface by the node's address. flannel would otherwise use the default route's
                    // interface, which may not be on the nodes' network.
                    "--iface=$(NODE_ADDRESS)",
                ],
                // Makes a rollout wait until flannel has set up the network. Checking at startup is enough, because
                // /readyz never fails after its first success.
                startupProbe: { httpGet: { ...health, path: "/readyz" }, periodSeconds: 1, failureThreshold: 600 },
                env: [
                    { name: "NODE_ADDRESS", valueFrom: { fieldRef: { fieldPath: "status.hostIP" } } },
                    ...(hasIpv6 ? [nodeAddresses] : []),
                    { name: "POD_NAME", valueFrom: { fieldRef: { fieldPath: "metadata.name" } } },
                    { name: "POD_NAMESPACE", valueFrom: { fieldRef: { fieldPath: "metadata.namespace" } } },
                    { name: "EVENT_QUEUE_DEPTH", value: "5000" },
                    { name: "CONT_WHEN_CACHE_NOT_READY", value: "false" },
                ],
                resources: { requests: { cpu: "100m", memory: "50Mi" } },
                securityContext: { privileged: false, capabilities: { add: ["NET_ADMIN", "NET_RAW"] } },
                volumeMounts: [
                    { name: "run", mountPath: "/run/flannel" },
                    configuration,
                    { name: "xtables-lock", mountPath: "/run/xtables.lock" },
                ],
            },
        ],
        volumes: [
            { name: "run", hostPath: { path: "/run/flannel" } },
            { name: "cni-plugin", hostPath: { path: "/opt/cni/bin" } },
            { name: "cni", hostPath: { path: "/etc/cni/net.d" } },
            { name: "flannel-cfg", configMap: { name: "kube-flannel-cfg" } },
            { name: "xtables-lock", hostPath: { path: "/run/xtables.lock", type: "FileOrCreate" } },
        ],
    };
}

const linuxNodes = {
    nodeSelectorTerms: [{ matchExpressions: [{ key: "kubernetes.io/os", operator: "In", values: ["linux"] }] }],
};

const configuration = { name: "flannel-cfg", mountPath: "/etc/kube-flannel/" };
