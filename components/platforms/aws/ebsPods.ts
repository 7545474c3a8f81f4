import { tolerationsOf } from "../../../base/taint";

export interface EbsArgs {
    readonly clusterName: string;
    readonly region: string;
    /** The number of control planes. The EBS CSI controller runs on them. */
    readonly controlPlanes: number;
    /** Taints, as "key=value:Effect" or "key:Effect". */
    readonly controlPlaneTaints: readonly string[];
}

/** The EBS CSI driver and the sidecar versions that its release was tested with. The digests are multi-architecture. */
export const ebsImages = {
    driver:
        "registry.k8s.io/provider-aws/aws-ebs-csi-driver:v1.63.1" +
        "@sha256:150de06f37bd1bc2ae09e311029edb4a14889b215f59ca3d4ba4e37f4668e867",
    provisioner:
        "registry.k8s.io/sig-storage/csi-provisioner:v6.3.0" +
        "@sha256:a4b0b1a37605b7b04a293e136edf7006ec1786a8eb3f4e5a945f81d667dcc371",
    attacher:
        "registry.k8s.io/sig-storage/csi-attacher:v4.12.0" +
        "@sha256:b9dc9a714a484ccdeeb6f86d88d4db9b7a5ecfc5a55da6db3a60bb3fa33c278a",
    resizer:
        "registry.k8s.io/sig-storage/csi-resizer:v2.2.1" +
        "@sha256:ea1d25e23479000c7e8eeb92d827df66258df4e482ca054c5e7ce3fc0f5c41a5",
    registrar:
        "registry.k8s.io/sig-storage/csi-node-driver-registrar:v2.17.0" +
        "@sha256:f9de845b170155199f2a2a3f9531cf13d78e31235e9db6b6582a8b0db0a50dad",
    livenessProbe:
        "registry.k8s.io/sig-storage/livenessprobe:v2.19.0" +
        "@sha256:06da0d5b8908072f2e4522692aee8dc119fba7247a9658497e1153992cd777e9",
} as const;

export const driver = "ebs.csi.aws.com";
export const namespace = "kube-system";
export const labels = { "app.kubernetes.io/name": "aws-ebs-csi-driver" };
export const controllerAccount = "ebs-csi-controller";
export const nodeAccount = "ebs-csi-node";

const socket = "/csi/csi.sock";
const healthPort = 9808;
const kubeletFolder = "/var/lib/kubelet";
const unprivileged = {
    allowPrivilegeEscalation: false,
    readOnlyRootFilesystem: true,
    capabilities: { drop: ["ALL"] },
};
const socketMount = { name: "socket", mountPath: "/csi" };

/** The controller that creates, attaches and resizes volumes. It runs on the control planes, whose IAM role it uses. */
export function controllerDeployment(args: EbsArgs): Record<string, unknown> {
    const { clusterName, region, controlPlanes } = args;
    const selector = { ...labels, app: "ebs-csi-controller" };
    return {
        apiVersion: "apps/v1",
        kind: "Deployment",
        metadata: { name: "ebs-csi-controller", namespace, labels },
        spec: {
            replicas: Math.min(2, controlPlanes),
            // No surge: each replica needs its own control plane node, so an extra pod may be unschedulable.
            strategy: { type: "RollingUpdate", rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } },
            selector: { matchLabels: selector },
            template: {
                metadata: { labels: selector },
                spec: {
                    // Use the host network to get the instance role's credentials. The metadata service's hop limit of
                    // 1 blocks requests from the pod network.
                    hostNetwork: true,
                    dnsPolicy: "Default",
                    nodeSelector: { "node-role.kubernetes.io/control-plane": "" },
                    priorityClassName: "system-cluster-critical",
                    serviceAccountName: controllerAccount,
                    tolerations: tolerationsOf(args.controlPlaneTaints),
                    securityContext: {
                        runAsNonRoot: true,
                        runAsUser: 1000,
                        runAsGroup: 1000,
                        fsGroup: 1000,
                        seccompProfile: { type: "RuntimeDefault" },
                    },
                    containers: [
                        {
                            name: "ebs-plugin",
                            image: ebsImages.driver,
                            args: [
                                "controller",
                                `--endpoint=unix://${socket}`,
                                `--k8s-tag-cluster-id=${clusterName}`,
                                "--batching=true",
                                "--v=2",
                            ],
                            env: [{ name: "AWS_REGION", value: region }],
                            // The health endpoint listens on localhost only. The hostPort is declared so that two
                            // replicas are never scheduled on the same node.
                            ports: [{ name: "healthz", containerPort: healthPort, hostPort: healthPort }],
                            livenessProbe: healthz("127.0.0.1"),
                            readinessProbe: healthz("127.0.0.1"),
                            ...memory(40, 256),
                            securityContext: unprivileged,
                            volumeMounts: [socketMount],
                        },
                        sidecar("csi-provisioner", ebsImages.provisioner, [
                            "--timeout=60s",
                            "--default-fstype=ext4",
                            "--extra-create-metadata",
                        ]),
                        sidecar("csi-attacher", ebsImages.attacher, ["--timeout=6m"]),
                        // EBS can resize volumes that are in use, so the resizer need not watch pods.
                        sidecar("csi-resizer", ebsImages.resizer, [
                            "--timeout=60s",
                            "--handle-volume-inuse-error=false",
                        ]),
                        livenessProbe([`--http-endpoint=127.0.0.1:${healthPort}`, "--probe-timeout=60s"]),
                    ],
                    volumes: [{ name: "socket", emptyDir: {} }],
                },
            },
        },
    };
}

const nodeSelector = { ...labels, app: "ebs-csi-node" };

/** The node plugin, which formats and mounts volumes. */
export const nodeDaemonSet = {
    apiVersion: "apps/v1",
    kind: "DaemonSet",
    metadata: { name: "ebs-csi-node", namespace, labels },
    spec: {
        selector: { matchLabels: nodeSelector },
        updateStrategy: { type: "RollingUpdate", rollingUpdate: { maxUnavailable: "10%" } },
        template: {
            metadata: { labels: nodeSelector },
            spec: {
                nodeSelector: { "kubernetes.io/os": "linux" },
                priorityClassName: "system-node-critical",
                serviceAccountName: nodeAccount,
                tolerations: [{ operator: "Exists" }],
                securityContext: { runAsUser: 0 },
                containers: [
                    {
                        name: "ebs-plugin",
                        image: ebsImages.driver,
                        args: [
                            "node",
                            `--endpoint=unix://${socket}`,
                            // Read the instance id from the Node object, because pods cannot reach the metadata
                            // service.
                            "--metadata-sources=kubernetes",
                            // Reserve one attachment slot for the root volume, and one for the etcd volume of a control
                            // plane.
                            "--reserved-volume-attachments=2",
                            `--csi-mount-point-prefix=${kubeletFolder}/plugins/kubernetes.io/csi/${driver}/`,
                            "--v=2",
                        ],
                        env: [
                            { name: "CSI_NODE_NAME", valueFrom: { fieldRef: { fieldPath: "spec.nodeName" } } },
                            // Disable the removal of the driver's startup taint: no node has that taint, and the plugin
                            // has no permission to modify nodes.
                            { name: "DISABLE_TAINT_WATCHER", value: "true" },
                        ],
                        ports: [{ name: "healthz", containerPort: healthPort }],
                        livenessProbe: healthz(),
                        readinessProbe: healthz(),
                        ...memory(40, 256),
                        securityContext: { privileged: true, readOnlyRootFilesystem: true },
                        // When the node is drained, this hook keeps the pod running until the volumes are detached.
                        lifecycle: { preStop: { exec: { command: ["/bin/aws-ebs-csi-driver", "pre-stop-hook"] } } },
                        volumeMounts: [
                            socketMount,
                            { name: "kubelet", mountPath: kubeletFolder, mountPropagation: "Bidirectional" },
                            { name: "devices", mountPath: "/dev" },
                        ],
                    },
                    {
                        name: "node-driver-registrar",
                        image: ebsImages.registrar,
                        args: [
                            `--csi-address=${socket}`,
                            `--kubelet-registration-path=${kubeletFolder}/plugins/${driver}/csi.sock`,
                            "--v=2",
                        ],
                        ...memory(32, 64),
                        securityContext: unprivileged,
                        volumeMounts: [socketMount, { name: "registration", mountPath: "/registration" }],
                    },
                    livenessProbe([]),
                ],
                volumes: [
                    {
                        name: "socket",
                        hostPath: { path: `${kubeletFolder}/plugins/${driver}/`, type: "DirectoryOrCreate" },
                    },
                    { name: "kubelet", hostPath: { path: kubeletFolder, type: "Directory" } },
                    {
                        name: "registration",
                        hostPath: { path: `${kubeletFolder}/plugins_registry/`, type: "Directory" },
                    },
                    { name: "devices", hostPath: { path: "/dev", type: "Directory" } },
                ],
            },
        },
    },
};

function sidecar(name: string, image: string, args: readonly string[]): Record<string, unknown> {
    const common = [`--csi-address=${socket}`, "--leader-election=true", "--kube-api-qps=20", "--kube-api-burst=100"];
    return {
        name,
        image,
        args: [...common, ...args, "--v=2"],
        ...memory(40, 256),
        securityContext: unprivileged,
        volumeMounts: [socketMount],
    };
}

function livenessProbe(args: readonly string[]): Record<string, unknown> {
    return {
        name: "liveness-probe",
        image: ebsImages.livenessProbe,
        args: [`--csi-address=${socket}`, ...args],
        ...memory(32, 64),
        securityContext: unprivileged,
        volumeMounts: [socketMount],
    };
}

function healthz(host?: string): Record<string, unknown> {
    return {
        httpGet: { ...(host === undefined ? {} : { host }), path: "/healthz", port: healthPort },
        initialDelaySeconds: 10,
        periodSeconds: 10,
        timeoutSeconds: host === undefined ? 3 : 60,
        failureThreshold: 5,
    };
}

/** Returns a container's `resources` field. `requested` and `limit` are amounts of memory in MiB. */
function memory(requested: number, limit: number): Record<string, unknown> {
    return { resources: { requests: { cpu: "10m", memory: `${requested}Mi` }, limits: { memory: `${limit}Mi` } } };
}
