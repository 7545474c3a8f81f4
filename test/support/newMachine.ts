import { createHash } from "node:crypto";
import { type FakeNode, fakeNode } from "./fakeNode";

/** The programs in the mirror. */
export const names = ["kubeadm", "kubelet", "kubectl", "containerd", "runc", "cni-plugins", "etcd"];
export const mirror = "https://mirror.example";

/** The values of prepare.sh for a control plane. */
export const prepareValues = {
    NODE: "control-plane-1",
    ROLE: "control-plane",
    ADDRESS: "10.0.0.11",
    // Nothing listens on port 1, which is what a load balancer without API servers looks like.
    ENDPOINT: "127.0.0.1:1",
    CA_CERTIFICATE: "the CA",
    KUBERNETES_VERSION: "1.37.1",
    PAUSE_IMAGE: "registry.k8s.io/pause:3.10.2",
    CONTAINERD_SETTINGS: [],
    CONTAINERD_ENVIRONMENT: "",
    REGISTRIES: [],
    REGISTRY_HOSTS: [],
    RENEWAL: "",
    ETCD_CLIENT_CERTIFICATE: "",
    ALLOW_CGROUP_V1: false,
    KUBE_PROXY_MODE: "auto",
    CNI: "flannel",
    RESOLV_CONF: "",
    KEEP_SWAP: false,
    CREDENTIAL_PROVIDER: "",
    CREDENTIAL_PROVIDER_CONFIG: "",
    MIRROR: mirror,
    MIRROR_STAYS: false,
    IMAGES: ["registry.k8s.io/pause:3.10.2"],
    DOWNLOADS: names.map((name) => `${name} amd64 site/${name} - -`),
};

/** A machine that meets the requirements of prepare.sh, and reaches the mirror. */
export function newMachine(): FakeNode {
    const node = fakeNode();
    node.stub("curl", { "/readyz": "printf '\\n200'", "": downloads });
    node.stub(
        "tar",
        '[[ $line != *etcd-release* ]] || (mkdir "$5/etcd"; echo etcdctl >"$5/etcd/etcdctl"; echo etcdutl >"$5/etcd/etcdutl")',
    );
    node.write("/etc/fstab", "/dev/sda1 / ext4 defaults 0 1\n/dev/sda2 none swap sw 0 0\n");
    return node;
}

/** A mirror in which each file holds its own name. */
const sums = names.map((name) => `${createHash("sha256").update(`${name}\n`).digest("hex")}  site/${name}`);
export const downloads = `
file=\${*: -2:1} url=\${*: -1}
case $url in
${mirror}/SHA256SUMS) printf '%s\\n' ${sums.map((line) => `'${line}'`).join(" ")} >"$file" ;;
*) echo "\${url##*/}" >"$file" ;;
esac`;
