import { metricsServerImage } from "../../base/software";
import { multiDocument, yamlDocument } from "../../base/yamlDocument";
import { addonTolerations } from "./tolerations";

// These names differ from upstream's, so that they do not collide with a metrics-server that the user installed.
const name = "pulumi-kubeadm-metrics-server";
const role = "pulumi-kubeadm:metrics-server";
const readerRole = "pulumi-kubeadm:metrics-reader";
const namespace = "kube-system";
const labels = { "k8s-app": name };
const rbac = "rbac.authorization.k8s.io";
const subjects = [{ kind: "ServiceAccount", name, namespace }];
const port = 10250;

/** The Service behind the metrics API, as `namespace/name`. */
export const metricsService = `${namespace}/${name}`;

export interface MetricsServerManifestArgs {
    /**
     * If true, the pods tolerate the `uninitialized` taint that nodes have with an external cloud provider.
     * @default false
     */
    readonly hasExternalCloudProvider?: boolean;
    /** Whether the cluster's CA has signed the serving certificate of every kubelet. */
    readonly verifiesKubelets: boolean;
    /** Whether the cluster has a single node, in which case a second replica cannot be scheduled. */
    readonly hasOneNode: boolean;
}

/**
 * The manifest for metrics-server: upstream's high-availability.yaml with fewer permissions and without the APIService.
 */
export function metricsServerManifest(args: MetricsServerManifestArgs): string {
    const access = [serviceAccount, clusterRole, metricsReader, ...bindings];
    return multiDocument(...[...access, service, deployment(args)].map(yamlDocument));
}

/** The APIService that routes the metrics API to metrics-server. Its name is fixed, so a cluster can have only one. */
export const metricsApi = yamlDocument({
    apiVersion: "apiregistration.k8s.io/v1",
    kind: "APIService",
    metadata: { name: "v1beta1.metrics.k8s.io", labels },
    spec: {
        service: { name, namespace },
        group: "metrics.k8s.io",
        version: "v1beta1",
        // Skip verification, because metrics-server generates a new self-signed certificate at each start.
        insecureSkipTLSVerify: true,
        groupPriorityMinimum: 100,
        versionPriority: 100,
    },
});

const serviceAccount = { apiVersion: "v1", kind: "ServiceAccount", metadata: { name, namespace, labels } };

const clusterRole = {
    apiVersion: `${rbac}/v1`,
    kind: "ClusterRole",
    metadata: { name: role, labels },
    rules: [
        { apiGroups: [""], resources: ["nodes/metrics"], verbs: ["get"] },
        { apiGroups: [""], resources: ["pods", "nodes"], verbs: ["list", "watch"] },
    ],
};

/** Lets the built-in ClusterRoles `view`, `edit` and `admin` read resource metrics. */
const metricsReader = {
    apiVersion: `${rbac}/v1`,
    kind: "ClusterRole",
    metadata: {
        name: readerRole,
        labels: {
            ...labels,
            ...Object.fromEntries(["view", "edit", "admin"].map((to) => [`${rbac}/aggregate-to-${to}`, "true"])),
        },
    },
    rules: [{ apiGroups: ["metrics.k8s.io"], resources: ["pods", "nodes"], verbs: ["get", "list", "watch"] }],
};

const bindings = [
    {
        apiVersion: `${rbac}/v1`,
        kind: "ClusterRoleBinding",
        metadata: { name: role, labels },
        roleRef: { apiGroup: rbac, kind: "ClusterRole", name: role },
        subjects,
    },
    // metrics-server delegates authentication and authorization to the API server.
    {
        apiVersion: `${rbac}/v1`,
        kind: "ClusterRoleBinding",
        metadata: { name: `${role}:auth-delegator`, labels },
        roleRef: { apiGroup: rbac, kind: "ClusterRole", name: "system:auth-delegator" },
        subjects,
    },
    {
        apiVersion: `${rbac}/v1`,
        kind: "RoleBinding",
        metadata: { name: `${role}:auth-reader`, namespace, labels },
        roleRef: { apiGroup: rbac, kind: "Role", name: "extension-apiserver-authentication-reader" },
        subjects,
    },
];

const service = {
    apiVersion: "v1",
    kind: "Service",
    metadata: { name, namespace, labels },
    spec: { selector: labels, ports: [{ name: "https", port: 443, targetPort: "https", appProtocol: "https" }] },
};

function deployment({
    verifiesKubelets,
    hasOneNode,
    hasExternalCloudProvider,
}: MetricsServerManifestArgs): Record<string, unknown> {
    return {
        apiVersion: "apps/v1",
        kind: "Deployment",
        metadata: { name, namespace, labels },
        spec: {
            replicas: hasOneNode ? 1 : 2,
            selector: { matchLabels: labels },
            strategy: { rollingUpdate: { maxUnavailable: 1 } },
            template: {
                metadata: { labels },
                spec: {
                    nodeSelector: { "kubernetes.io/os": "linux" },
                    priorityClassName: "system-cluster-critical",
                    serviceAccountName: name,
                    tolerations: addonTolerations(hasExternalCloudProvider),
                    affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [onOtherNodes] } },
                    containers: [container(verifiesKubelets)],
                    volumes: [{ name: "certificate", emptyDir: {} }],
                },
            },
        },
    };
}

// The anti-affinity term that puts the replicas on different nodes. It counts only pods of the same revision, so that
// old pods do not block a rollout in a two-node cluster.
const onOtherNodes = {
    topologyKey: "kubernetes.io/hostname",
    labelSelector: { matchLabels: labels },
    matchLabelKeys: ["pod-template-hash"],
};

/**
 * The metrics-server container. If `verifiesKubelets` is true, it verifies the kubelets' certificates against the
 * cluster CA.
 */
function container(verifiesKubelets: boolean): Record<string, unknown> {
    const probe = (path: string) => ({ httpGet: { path, port: "https", scheme: "HTTPS" } });
    return {
        name: "metrics-server",
        image: metricsServerImage,
        args: [
            "--cert-dir=/certificate",
            `--secure-port=${port}`,
            "--kubelet-preferred-address-types=InternalIP",
            "--kubelet-use-node-status-port",
            "--metric-resolution=15s",
            ...(verifiesKubelets ? [] : ["--kubelet-insecure-tls"]),
        ],
        ports: [{ name: "https", containerPort: port }],
        resources: { requests: { cpu: "100m", memory: "200Mi" } },
        readinessProbe: { ...probe("/readyz"), periodSeconds: 2 },
        livenessProbe: { ...probe("/livez"), periodSeconds: 10, initialDelaySeconds: 30 },
        securityContext: {
            readOnlyRootFilesystem: true,
            runAsNonRoot: true,
            runAsUser: 1000,
            allowPrivilegeEscalation: false,
            seccompProfile: { type: "RuntimeDefault" },
            capabilities: { drop: ["ALL"] },
        },
        volumeMounts: [{ name: "certificate", mountPath: "/certificate" }],
    };
}
