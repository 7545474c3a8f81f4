import { partsOf } from "../../../base/software";
import { multiDocument, yamlDocument } from "../../../base/yamlDocument";
import { policy } from "./policy";

export interface CloudControllerArgs {
    readonly clusterName: string;
    readonly kubernetesVersion: string;
}

/** Kubelet flags that make a node wait for the cloud controller manager to initialize it. */
export const cloudControllerKubeletArgs = { "cloud-provider": "external" } as const;

const namespace = "kube-system";
const name = "cloud-controller-manager";
const labels = { "k8s-app": "aws-cloud-controller-manager" };
const rbac = "rbac.authorization.k8s.io";
const serviceAccount = { kind: "ServiceAccount", name, namespace };

// Run only the controllers that sync Nodes with instances, so that the control plane's IAM role needs only read access.
// The AWS Load Balancer Controller handles Service load balancers, and the CNI handles routes.
const controllers = ["cloud-node-controller", "cloud-node-lifecycle-controller"];

/** The IAM policy that the cloud controller manager needs on the control plane role. */
export const cloudControllerPolicy = policy([
    {
        Effect: "Allow",
        Action: ["AvailabilityZones", "Instances", "InstanceTopology", "Regions"].map((what) => `ec2:Describe${what}`),
        // These actions do not support resource-level permissions.
        Resource: "*",
    },
]);

/** The manifest of the cloud controller manager, which runs on the control planes. */
export function cloudControllerManifest(args: CloudControllerArgs): string {
    const resources = [account, clusterRole, clusterRoleBinding, authenticationReader, daemonSet(args)];
    return multiDocument(...resources.map(yamlDocument));
}

const account = { apiVersion: "v1", kind: "ServiceAccount", metadata: { name, namespace, labels } };

const clusterRole = {
    apiVersion: `${rbac}/v1`,
    kind: "ClusterRole",
    metadata: { name: `system:${name}`, labels },
    rules: [
        { apiGroups: [""], resources: ["events"], verbs: ["create", "patch", "update"] },
        { apiGroups: [""], resources: ["nodes"], verbs: ["get", "list", "watch", "update", "patch", "delete"] },
        { apiGroups: [""], resources: ["nodes/status"], verbs: ["patch"] },
        { apiGroups: [""], resources: ["services"], verbs: ["list", "watch"] },
        { apiGroups: [""], resources: ["serviceaccounts"], verbs: ["create", "get", "list", "watch"] },
        { apiGroups: [""], resources: ["serviceaccounts/token"], verbs: ["create"] },
        {
            apiGroups: ["coordination.k8s.io"],
            resources: ["leases"],
            verbs: ["create", "get", "list", "watch", "update"],
        },
    ],
};

const clusterRoleBinding = {
    apiVersion: `${rbac}/v1`,
    kind: "ClusterRoleBinding",
    metadata: { name: `system:${name}`, labels },
    roleRef: { apiGroup: rbac, kind: "ClusterRole", name: `system:${name}` },
    subjects: [serviceAccount],
};

const authenticationReader = {
    apiVersion: `${rbac}/v1`,
    kind: "RoleBinding",
    metadata: { name: `${name}:apiserver-authentication-reader`, namespace, labels },
    roleRef: { apiGroup: rbac, kind: "Role", name: "extension-apiserver-authentication-reader" },
    subjects: [serviceAccount],
};

function daemonSet(args: CloudControllerArgs): Record<string, unknown> {
    return {
        apiVersion: "apps/v1",
        kind: "DaemonSet",
        metadata: { name: "aws-cloud-controller-manager", namespace, labels },
        spec: {
            selector: { matchLabels: labels },
            updateStrategy: { type: "RollingUpdate" },
            template: { metadata: { labels }, spec: podSpec(args) },
        },
    };
}

function podSpec({ clusterName, kubernetesVersion }: CloudControllerArgs): Record<string, unknown> {
    return {
        // Use the host network, because the pod network starts only after this controller has initialized the nodes.
        // Also, only host-network pods can get IAM credentials from the instance metadata service.
        hostNetwork: true,
        dnsPolicy: "Default",
        nodeSelector: { "node-role.kubernetes.io/control-plane": "" },
        priorityClassName: "system-node-critical",
        serviceAccountName: name,
        // Nodes stay tainted until this controller has initialized them, so its own pod must tolerate the taints.
        tolerations: [{ operator: "Exists" }],
        containers: [
            {
                name: "aws-cloud-controller-manager",
                image: cloudControllerImage(kubernetesVersion),
                args: [
                    "--v=2",
                    "--cloud-provider=aws",
                    `--cluster-name=${clusterName}`,
                    `--controllers=${controllers.join(",")}`,
                    "--configure-cloud-routes=false",
                    "--use-service-account-credentials=true",
                ],
                resources: { requests: { cpu: "100m", memory: "64Mi" } },
                securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ["ALL"] } },
            },
        ],
    };
}

/** The cloud controller manager image for a Kubernetes version. */
export function cloudControllerImage(kubernetesVersion: string): string {
    const tag = partsOf(kubernetesVersion).awsCloudController;
    return `registry.k8s.io/provider-aws/cloud-controller-manager:${tag}`;
}
