import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { stringify } from "yaml";
import { downloads, flannelImages, nodeImages, partsOf } from "../../../base/software";
import { flannelManifest } from "../../../components/addons/flannel";
import { kubeletInContainer, kubeProxyInContainer } from "../../../components/platforms/local/platform";
import type { AdoptionSite } from "./adoptionSite";
import { controlPlanes } from "./clusters";

/** The host name of each machine, which kubeadm uses as the Node name. */
export const plainNames = {
    "control-plane-1": "ash",
    "control-plane-2": "birch",
    "control-plane-3": "cedar",
    "worker-1": "oak",
    "worker-2": "pine",
} as const;

const podSubnet = "10.200.0.0/16";
/** The machines may have cgroup v1, and containerd may be too busy for kubeadm's limit of 2 s. */
const preflight = "--ignore-preflight-errors=SystemVerification,CRI";

/** Creates a cluster as upstream's guide does, behind an HAProxy on the machine `admin`. */
export async function createPlainCluster(site: AdoptionSite, version: string): Promise<void> {
    const { cluster } = site;
    const certificateKey = randomBytes(32).toString("hex");
    await Promise.all([
        cluster.onMachine("admin", haproxyScript(site)),
        ...Object.entries(plainNames).map(([machine, name]) =>
            cluster.onMachine(machine, installScript(name, site.addressOf(machine), version)),
        ),
    ]);
    await cluster.onMachine(
        "control-plane-1",
        `cat >/root/kubeadm.yaml <<'CONFIG'\n${initDocuments(site, version, certificateKey)}CONFIG
        kubeadm init --config /root/kubeadm.yaml --upload-certs ${preflight}`,
    );
    const printed = await cluster.onMachine("control-plane-1", "kubeadm token create --print-join-command");
    const command = `${printed.trim()} ${preflight}`;
    await site.kubectl(
        "apply --filename -",
        flannelManifest({ podSubnet }).replaceAll("pulumi-kubeadm/", "example.com/"),
    );
    for (const machine of controlPlanes.slice(1)) {
        await cluster.onMachine(machine, `${command} --control-plane --certificate-key ${certificateKey}`);
    }
    await Promise.all(["worker-1", "worker-2"].map((machine) => cluster.onMachine(machine, command)));
}

function installScript(name: string, address: string, version: string): string {
    const files = downloads(version, process.arch === "arm64" ? "arm64" : "amd64");
    return [
        `NAME=${name} ADDRESS=${address} PAUSE_IMAGE=registry.k8s.io/pause:${partsOf(version).pauseImage}`,
        `IMAGES='${[...nodeImages(version, "control-plane"), ...flannelImages].join(" ")}'`,
        ...files.map((file) => `${file.name.toUpperCase().replace("-", "_")}=/opt/mirror/${file.path}`),
        readFileSync(join(__dirname, "install-plain-node.sh"), "utf8"),
    ].join("\n");
}

function initDocuments(site: AdoptionSite, version: string, certificateKey: string): string {
    const apiVersion = "kubeadm.k8s.io/v1beta4";
    const documents = [
        { apiVersion, kind: "InitConfiguration", certificateKey },
        {
            apiVersion,
            kind: "ClusterConfiguration",
            kubernetesVersion: `v${version}`,
            controlPlaneEndpoint: `${site.addressOf("admin")}:6443`,
            networking: { podSubnet },
            // The mirror does not have kubeadm's default.
            etcd: { local: { imageTag: partsOf(version).etcdImage } },
        },
        {
            apiVersion: "kubelet.config.k8s.io/v1beta1",
            kind: "KubeletConfiguration",
            failCgroupV1: false,
            ...kubeletInContainer,
        },
        { apiVersion: "kubeproxy.config.k8s.io/v1alpha1", kind: "KubeProxyConfiguration", ...kubeProxyInContainer },
    ];
    return documents.map((document) => stringify(document)).join("---\n");
}

function haproxyScript(site: AdoptionSite): string {
    return `cat >/etc/haproxy/haproxy.cfg <<'CONFIG'
global
  maxconn 2000
defaults
  mode tcp
  option redispatch 1
  timeout connect 5s
  timeout check 5s
  timeout client 1h
  timeout server 1h
listen apiserver
  bind :6443
  balance roundrobin
  option httpchk GET /readyz
  default-server check check-ssl verify none inter 1s fall 2 rise 1
${controlPlanes.map((name) => `  server ${name} ${site.addressOf(name)}:6443`).join("\n")}
CONFIG
systemctl enable --quiet haproxy
systemctl restart haproxy`;
}

/** The Deployment `shop`, with a volume at /data that is bound to the name of a Node. */
export function appWithVolume(node: string): string {
    const [metadata, labels, size] = [{ name: "shop" }, { app: "shop" }, { storage: "1Mi" }];
    const access = { accessModes: ["ReadWriteOnce"], storageClassName: "" };
    const onNode = { matchExpressions: [{ key: "kubernetes.io/hostname", operator: "In", values: [node] }] };
    const volume = {
        ...access,
        capacity: size,
        hostPath: { path: "/var/shop", type: "DirectoryOrCreate" },
        nodeAffinity: { required: { nodeSelectorTerms: [onNode] } },
    };
    const pod = {
        terminationGracePeriodSeconds: 1,
        containers: [
            {
                name: "shop",
                image: flannelImages[0],
                command: ["busybox", "sleep", "86400"],
                volumeMounts: [{ name: "data", mountPath: "/data" }],
            },
        ],
        volumes: [{ name: "data", persistentVolumeClaim: { claimName: "shop" } }],
    };
    const items = [
        { apiVersion: "v1", kind: "PersistentVolume", metadata, spec: volume },
        {
            apiVersion: "v1",
            kind: "PersistentVolumeClaim",
            metadata,
            spec: { ...access, resources: { requests: size } },
        },
        {
            apiVersion: "apps/v1",
            kind: "Deployment",
            metadata,
            spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod } },
        },
    ];
    return JSON.stringify({ apiVersion: "v1", kind: "List", items });
}
