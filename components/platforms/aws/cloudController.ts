import type { KubernetesMinor } from "../../../base/software";
import { multiDocument, yamlDocument } from "../../../base/yamlDocument";
import { policy } from "./policy";

/**
 * Images of AWS' cloud controller manager, which may not be newer than the API servers. Not each of its releases has an
 * image; these are the ones that KubeOne pins.
 */
const tags: Readonly<Record<string, string>> = {
    "1.35": "v1.35.2@sha256:5a5d4e5942ad078a184c12bf5435f8226ccb157ee15e9e1f87c183a4bf4b8f1a",
    "1.36": "v1.36.1@sha256:bea2cdab2bf136f7fe69ca1767c9cda2b28a6470bf908bda299ec34764fd7ed4",
    "1.37": "v1.37.0@sha256:af3cbf70e40471e334bacddb7f35bf7ade422bf2f23bc4b47513bea3f3ef1875",
} satisfies Record<KubernetesMinor, string>;

export interface CloudControllerArgs {
    readonly clusterName: string;
    readonly kubernetesVersion: string;
}

/** Flags of the kubelet on a node that waits for the cloud controller manager. */
export const cloudControllerKubeletArgs = { "cloud-provider": "external" } as const;

const namespace = "kube-system";
const name = "cloud-controller-manager";
const labels = { "k8s-app": "aws-cloud-controller-manager" };
const rbac = "rbac.authorization.k8s.io";
const serviceAccount = { kind: "ServiceAccount", name, namespace };

// Only what keeps Nodes in step with instances. Load balancers of Services are the AWS load balancer controller's, and
// routes are the network plugin's: without these two, the role of control planes needs to read and to change nothing.
const controllers = ["cloud-node-controller", "cloud-node-lifecycle-controller"];

/** What control planes may ask AWS, as a policy of their role. */
export const cloudControllerPolicy = policy([
    {
        Effect: "Allow",
        Action: ["AvailabilityZones", "Instances", "InstanceTopology", "Regions"].map((what) => `ec2:Describe${what}`),
        // These actions know no resources.
        Resource: "*",
    },
]);

/** The cloud controller manager on the control planes, as `kubectl apply` takes it. */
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
        // It is what lets a pod network reach a node at all, and the instance's role answers to the host only.
        hostNetwork: true,
        dnsPolicy: "Default",
        nodeSelector: { "node-role.kubernetes.io/control-plane": "" },
        priorityClassName: "system-node-critical",
        serviceAccountName: name,
        // No node takes pods until it runs, so no taint of control planes may keep it away.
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

/** The image that goes with a version of Kubernetes. */
export function cloudControllerImage(kubernetesVersion: string): string {
    const tag = tags[kubernetesVersion.split(".", 2).join(".")];
    if (tag === undefined) {
        throw new Error(`no cloud controller manager is known for Kubernetes ${kubernetesVersion}`);
    }
    return `registry.k8s.io/provider-aws/cloud-controller-manager:${tag}`;
}
