import { apiServerPort } from "../../base/ports";
import type { ClusterConfig } from "../clusterConfig";
import type { Json } from "../values/readers";
import type { ExtraArgsKey } from "./ownFlags";

/** Equivalent ways to write containerd's socket address. */
export const containerdEndpoints = [
    "unix:///run/containerd/containerd.sock",
    "unix:///var/run/containerd/containerd.sock",
    "/run/containerd/containerd.sock",
    "/var/run/containerd/containerd.sock",
] as const;

const pki = "/etc/kubernetes/pki";

/**
 * The values of the flags that this program or kubeadm manages. Users may set such a flag only to the value given here.
 * ownFlags.ts lists all managed flags, including those with no single value, such as each node's `advertise-address`.
 */
export function requiredFlags(config: ClusterConfig): Record<ExtraArgsKey, Readonly<Record<string, string | boolean>>> {
    const shared = {
        "client-ca-file": `${pki}/ca.crt`,
        "requestheader-client-ca-file": `${pki}/front-proxy-ca.crt`,
        "service-cluster-ip-range": config.serviceSubnet,
    };
    return {
        apiServerExtraArgs: {
            ...shared,
            ...apiServerFlags,
            ...(config.etcd === "stacked" ? { "etcd-servers": "https://127.0.0.1:2379" } : {}),
        },
        controllerManagerExtraArgs: {
            ...shared,
            ...kubeconfigFlags("/etc/kubernetes/controller-manager.conf"),
            "allocate-node-cidrs": true,
            "cluster-cidr": config.podSubnet,
            "cluster-name": config.clusterName,
            "cluster-signing-cert-file": `${pki}/ca.crt`,
            "cluster-signing-key-file": `${pki}/ca.key`,
            "leader-elect": true,
            "root-ca-file": `${pki}/ca.crt`,
            "secure-port": "10257",
            "service-account-private-key-file": `${pki}/sa.key`,
        },
        schedulerExtraArgs: {
            ...kubeconfigFlags("/etc/kubernetes/scheduler.conf"),
            "leader-elect": true,
            "secure-port": "10259",
        },
        etcdExtraArgs: { ...etcdFlags, ...(config.etcd === "stacked" ? stackedEtcdFlags : {}) },
    };
}

const apiServerFlags = {
    "allow-privileged": true,
    "anonymous-auth": true,
    "bind-address": "0.0.0.0",
    "enable-bootstrap-token-auth": true,
    "etcd-cafile": `${pki}/etcd/ca.crt`,
    "etcd-certfile": `${pki}/apiserver-etcd-client.crt`,
    "etcd-keyfile": `${pki}/apiserver-etcd-client.key`,
    "etcd-prefix": "/registry",
    "kubelet-client-certificate": `${pki}/apiserver-kubelet-client.crt`,
    "kubelet-client-key": `${pki}/apiserver-kubelet-client.key`,
    "proxy-client-cert-file": `${pki}/front-proxy-client.crt`,
    "proxy-client-key-file": `${pki}/front-proxy-client.key`,
    "secure-port": String(apiServerPort),
    "service-account-key-file": `${pki}/sa.pub`,
    "service-account-signing-key-file": `${pki}/sa.key`,
    "tls-cert-file": `${pki}/apiserver.crt`,
    "tls-private-key-file": `${pki}/apiserver.key`,
};

const etcdFlags = {
    "auto-tls": false,
    "client-cert-auth": true,
    "data-dir": "/var/lib/etcd",
    "enable-grpc-gateway": true,
    "force-new-cluster": false,
    "peer-auto-tls": false,
    "peer-client-cert-auth": true,
    "strict-reconfig-check": true,
    "unsafe-no-fsync": false,
    "wal-dir": "",
};

const stackedEtcdFlags = {
    "cert-file": `${pki}/etcd/server.crt`,
    "key-file": `${pki}/etcd/server.key`,
    "peer-cert-file": `${pki}/etcd/peer.crt`,
    "peer-key-file": `${pki}/etcd/peer.key`,
    "peer-trusted-ca-file": `${pki}/etcd/ca.crt`,
    "trusted-ca-file": `${pki}/etcd/ca.crt`,
};

function kubeconfigFlags(path: string): Record<string, string> {
    return { "authentication-kubeconfig": path, "authorization-kubeconfig": path, kubeconfig: path };
}

/** Maps a field path, such as `authorization.mode`, to the only values that a user may set. */
export type RequiredFields = Readonly<Record<string, readonly Json[]>>;

/**
 * The kubelet and kube-proxy fields that this program or kubeadm manages. Users may set them only to the listed values,
 * which have no effect.
 */
export function requiredFields(config: ClusterConfig): Record<"kubelet" | "kubeProxy", RequiredFields> {
    return {
        kubelet: {
            address: ["", "0.0.0.0"],
            apiVersion: ["kubelet.config.k8s.io/v1beta1"],
            "authorization.mode": [""],
            cgroupDriver: ["", "systemd"],
            clusterDomain: ["", config.dnsDomain, `${config.dnsDomain}.`],
            containerRuntimeEndpoint: ["", ...containerdEndpoints],
            failCgroupV1: [!config.allowCgroupV1],
            healthzPort: [10248],
            kind: ["KubeletConfiguration"],
            port: [0, 10250],
            registerNode: [true],
            registerWithTaints: [[]],
            serverTLSBootstrap: [false],
            staticPodPath: ["", "/etc/kubernetes/manifests", "/etc/kubernetes/manifests/"],
        },
        kubeProxy: {
            apiVersion: ["kubeproxy.config.k8s.io/v1alpha1"],
            bindAddress: ["", "0.0.0.0"],
            "clientConnection.kubeconfig": ["", "/var/lib/kube-proxy/kubeconfig.conf"],
            clusterCIDR: ["", config.podSubnet],
            hostnameOverride: [""],
            kind: ["KubeProxyConfiguration"],
            mode: ["", config.kubeProxyMode],
        },
    };
}
