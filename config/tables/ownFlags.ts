/** The config keys that pass extra command-line flags to the control plane components. */
export const extraArgsKeys = [
    "apiServerExtraArgs",
    "controllerManagerExtraArgs",
    "schedulerExtraArgs",
    "etcdExtraArgs",
] as const;

export type ExtraArgsKey = (typeof extraArgsKeys)[number];

const byKubeadm = "is set by kubeadm for each node; leave it out";
const probed = "must not change, because kubeadm's health probes use this port; leave it out";
const certificates = "names a certificate or key that kubeadm manages; leave it out";
const etcdIdentity = "controls etcd membership, which is configured for each member automatically; leave it out";
const autoTls = "would replace the certificates that kubeadm manages; leave it out";
const election = "must stay true, or several replicas of this component would be active at once; leave it out";
const signing = "conflicts with cluster-signing-cert-file, which kubeadm sets; leave it out";

/** The error message for a flag that the user must not set; undefined for other flags. */
export function ownFlagReason(key: ExtraArgsKey, flag: string): string | undefined {
    if (key === "controllerManagerExtraArgs" && /^cluster-signing-.+-(cert|key)-file$/.test(flag)) {
        return signing;
    }
    if (key === "etcdExtraArgs" && flag.startsWith("discovery")) {
        return etcdIdentity;
    }
    return Object.hasOwn(ownFlags[key], flag) ? ownFlags[key][flag] : undefined;
}

/** Flags that the user must not set because this program or kubeadm relies on them, each with its error message. */
export const ownFlags: Readonly<Record<ExtraArgsKey, Readonly<Record<string, string>>>> = {
    apiServerExtraArgs: {
        "advertise-address": byKubeadm,
        "allow-privileged": "must stay true for kube-proxy and the CNI plugin to work; leave it out",
        "anonymous-auth": "must stay true for kubelet probes and load balancer health checks; leave it out",
        "bind-address": "must stay 0.0.0.0 so that the load balancer and health checks can connect; leave it out",
        "client-ca-file": certificates,
        "enable-bootstrap-token-auth": "must stay true so that nodes can join; leave it out",
        "etcd-cafile": certificates,
        "etcd-certfile": certificates,
        "etcd-keyfile": certificates,
        "etcd-prefix": "must not change, or the API server would not find its data in etcd; leave it out",
        "etcd-servers": byKubeadm,
        "kubelet-client-certificate": certificates,
        "kubelet-client-key": certificates,
        "proxy-client-cert-file": certificates,
        "proxy-client-key-file": certificates,
        "requestheader-client-ca-file": certificates,
        "secure-port": "must not change, as the load balancer forwards to this port; leave it out",
        "service-account-key-file": certificates,
        "service-account-signing-endpoint": "conflicts with the service account keys that kubeadm sets; leave it out",
        "service-account-signing-key-file": certificates,
        "service-cluster-ip-range": "is controlled by the key serviceSubnet; set that key instead",
        "tls-cert-file": certificates,
        "tls-private-key-file": certificates,
    },
    controllerManagerExtraArgs: {
        "allocate-node-cidrs": "must stay true so that pods get IP addresses; leave it out",
        "authentication-kubeconfig": byKubeadm,
        "authorization-kubeconfig": byKubeadm,
        "client-ca-file": certificates,
        "cluster-cidr": "is controlled by the key podSubnet; set that key instead",
        "cluster-name": "is controlled by the key clusterName; set that key instead",
        "cluster-signing-cert-file": certificates,
        "cluster-signing-key-file": certificates,
        kubeconfig: byKubeadm,
        "leader-elect": election,
        "requestheader-client-ca-file": certificates,
        "root-ca-file": certificates,
        "secure-port": probed,
        "service-account-private-key-file": certificates,
        "service-cluster-ip-range": "is controlled by the key serviceSubnet; set that key instead",
    },
    schedulerExtraArgs: {
        "authentication-kubeconfig": byKubeadm,
        "authorization-kubeconfig": byKubeadm,
        kubeconfig: byKubeadm,
        "leader-elect": election,
        "secure-port": probed,
    },
    etcdExtraArgs: {
        "advertise-client-urls": etcdIdentity,
        "auto-tls": autoTls,
        "cert-file": certificates,
        "client-cert-auth": "must stay true, or anyone on the network could read etcd's data; leave it out",
        "data-dir": byKubeadm,
        "enable-grpc-gateway": "must stay true so `npm run status` can query etcd; leave it out",
        "force-new-cluster":
            "would make each member form a new single-member cluster whenever it starts; " +
            "leave it out, and use restoreFrom to recover from lost quorum",
        "initial-advertise-peer-urls": etcdIdentity,
        "initial-cluster": etcdIdentity,
        "initial-cluster-state": etcdIdentity,
        "initial-cluster-token": etcdIdentity,
        "key-file": certificates,
        "listen-client-urls": etcdIdentity,
        "listen-peer-urls": etcdIdentity,
        name: etcdIdentity,
        "peer-auto-tls": autoTls,
        "peer-cert-file": certificates,
        "peer-client-cert-auth": "must stay true, or anyone on the network could join etcd; leave it out",
        "peer-key-file": certificates,
        "peer-trusted-ca-file": certificates,
        "strict-reconfig-check": "must stay true, or a membership change could lose quorum; leave it out",
        "trusted-ca-file": certificates,
        "unsafe-no-fsync": "makes etcd lose data if a machine crashes; leave it out",
        "wal-dir": "must not change, or etcd would not find its data after a restart or restore; leave it out",
    },
};
