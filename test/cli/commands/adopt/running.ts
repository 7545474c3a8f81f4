import { readFileSync } from "node:fs";
import type { SeenMachine } from "../../../../cli/commands/adopt/seen";
import { newCa } from "../../../support/newCa";

const uploaded = readFileSync("test/cli/commands/adopt/uploaded.yaml", "utf8");
const pki = Object.fromEntries(
    ["ca", "front-proxy-ca", "etcd/ca", "sa"].flatMap((name): [string, string][] => {
        const { certPem, keyPem } = newCa();
        return [
            [`/etc/kubernetes/pki/${name}.key`, keyPem],
            [`/etc/kubernetes/pki/${name}.${name === "sa" ? "pub" : "crt"}`, certPem],
        ];
    }),
);
const containerd = `root = '/var/lib/containerd'
state = '/run/containerd'
oom_score = 0
[plugins.'io.containerd.cri.v1.images']
  snapshotter = 'overlayfs'
[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]
  SystemdCgroup = true`;

function pod(image: string, command: string[], path: string): string {
    return JSON.stringify({ spec: { containers: [{ image, command }], volumes: [{ hostPath: { path } }] } });
}

function node(name: string, address: string, taints: string[]): object {
    return {
        metadata: { name },
        spec: { taints: taints.map((key) => ({ key, effect: "NoSchedule" })) },
        status: {
            addresses: [{ type: "InternalIP", address }],
            nodeInfo: { kubeletVersion: "v1.37.3", containerRuntimeVersion: "containerd://2.3.7" },
        },
    };
}

/** The machines of a cluster with default settings, one control plane and one worker. */
export function running(isOurs: boolean): SeenMachine[] {
    const documents = isOurs
        ? uploaded
        : uploaded
              .replace("seccompDefault: true\n", "")
              .replace("mode: nftables", 'mode: ""')
              .replace("ECDSA-P256", "RSA-2048");
    const [first, second] = isOurs ? ["control-plane-1", "worker-1"] : ["alpha", "beta"];
    const worker = {
        ...pki,
        ...(isOurs ? { "/var/lib/pulumi-kubeadm/machine-of": "e2e 1" } : {}),
        "/var/lib/kubelet/config.yaml": documents.split("---\n")[1] ?? "",
        path: "/usr/local/bin:/usr/bin",
        kubectl: "/usr/bin/kubectl",
        "kubelet-command": "kubelet\0--config=/var/lib/kubelet/config.yaml\0",
        containerd,
        "containerd-defaults": containerd,
    };
    const taints = ["node-role.kubernetes.io/control-plane", "node.kubernetes.io/unschedulable"];
    const workloads = ["coredns", "kube-proxy", "network-policies", "pulumi-kubeadm-metrics-server"];
    const controlPlane = {
        ...worker,
        "/etc/kubernetes/manifests/etcd.yaml": pod(
            "etcd:3.7.0-0",
            [`--name=${first}`, "--data-dir=/var/lib/etcd"],
            "/var/lib/etcd",
        ),
        "/etc/kubernetes/manifests/kube-apiserver.yaml": pod(
            "api:v1.37.3",
            ["--advertise-address=10.0.0.2", "--secure-port=6443"],
            "/etc/ssl/certs",
        ),
        documents,
        nodes: JSON.stringify({ items: [node(first, "10.0.0.2", taints), node(second, "10.0.0.3", [])] }),
        addons: "",
        workloads: [
            ...workloads.map((name) => `kube-system/${name}`),
            "kube-flannel/kube-flannel-ds pulumi-kubeadm",
        ].join("\n"),
    };
    return [
        { name: isOurs ? "load-balancer" : "admin", address: "10.0.0.1", entries: {} },
        { name: "control-plane-1", address: "10.0.0.2", entries: controlPlane },
        { name: "worker-1", address: "10.0.0.3", entries: worker },
    ];
}
