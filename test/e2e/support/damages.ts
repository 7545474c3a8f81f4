/* Ways to break a cluster. A link leads to a public report of a cluster in that state. */
import type { Damage } from "./repairs";

const manifests = "/etc/kubernetes/manifests";
const on = "worker-1";

function deleted(kind: string, name: string, namespace = "kube-system"): Damage {
    return {
        script: `k --namespace ${namespace} delete ${kind} ${name}`,
        finding: new RegExp(`^cluster: ${kind} (${namespace}/)?${name} is missing`),
    };
}

function removed(path: string, machine = "control-plane-1"): Damage {
    return { script: `rm ${path}`, on: machine, finding: new RegExp(`^${machine}: ${path} is missing`) };
}

function created(object: object): string {
    return `k create --filename - <<<'${JSON.stringify(object)}'`;
}

export const editedManifest: Damage = {
    script: `sed -i 's/- --leader-elect=true/&\\n    - --v=3/' ${manifests}/kube-scheduler.yaml`,
    finding: /kube-scheduler.yaml was changed/,
};

export const fiveAtOnce: readonly Damage[] = [
    deleted("DaemonSet", "kube-proxy"),
    editedManifest,
    { script: "systemctl stop kubelet", on, finding: /^worker-1: kubelet is not running/ },
    { script: "k taint node control-plane-1 node-role.kubernetes.io/control-plane-", finding: /lacks the taint/ },
    { script: "echo nonsense >>/etc/haproxy/haproxy.cfg", on: "load-balancer", finding: /haproxy.cfg was changed/ },
];

export const editedKubeProxy: Damage = {
    script: `k get configmap kube-proxy --output yaml | sed 's/healthzBindAddress: .*/healthzBindAddress: 0.0.0.0:10256/' | k replace --filename -`,
    finding: /ConfigMap kube-system\/kube-proxy was edited: data.config.conf by kubectl-replace/,
};

export const kubeadmObjects: readonly Damage[] = [
    // https://github.com/kubernetes/kubeadm/issues/2067
    deleted("ConfigMap", "kubeadm-config"),
    // https://github.com/kubernetes/kubernetes/issues/94524
    deleted("ConfigMap", "kubelet-config"),
    deleted("ConfigMap", "cluster-info", "kube-public"),
    // https://github.com/rancher/rancher/issues/27901
    deleted("Service", "kube-dns"),
    // https://github.com/kubernetes/kubernetes/issues/82592
    deleted("Deployment", "coredns"),
    // https://github.com/kubernetes/kubernetes/issues/53237
    deleted("ClusterRoleBinding", "kubeadm:node-autoapprove-certificate-rotation"),
    // https://github.com/aws/eks-distro/issues/545
    {
        script: `k patch clusterrole system:coredns --type json --patch '[{"op": "remove", "path": "/rules/1"}]'`,
        finding: /ClusterRole system:coredns was edited: rules/,
    },
    editedKubeProxy,
];

export const ownObjects: readonly Damage[] = [
    deleted("DaemonSet", "node-dns"),
    {
        script: `k patch daemonset network-policies --patch '{"spec": {"template": {"spec": {"nodeSelector": {"off": "yes"}}}}}'`,
        finding: /network-policies was edited: spec.template.spec.nodeSelector by kubectl-patch/,
    },
    {
        script: "k --namespace kube-flannel set env daemonset/kube-flannel-ds --containers kube-flannel ADDED=1 EVENT_QUEUE_DEPTH-",
        finding: /kube-flannel-ds was edited: .*env\[ADDED\]/,
    },
    {
        script: "k scale deployment pulumi-kubeadm-metrics-server --replicas 0",
        finding: /metrics-server was edited: spec.replicas/,
    },
    {
        script: `k patch configmap pulumi-kubeadm --patch '{"data": {"nodes-worker": "9"}}'`,
        finding: /pulumi-kubeadm was edited: data.nodes-worker/,
    },
];

export const machineFiles: readonly Damage[] = [
    // https://github.com/flannel-io/flannel/issues/2253
    removed("/run/flannel/subnet.env"),
    // https://github.com/containerd/containerd/issues/11209
    removed("/etc/cni/net.d/10-flannel.conflist", on),
    // https://github.com/flannel-io/flannel/issues/1432
    removed("/opt/cni/bin/portmap", on),
    // https://github.com/kubernetes/kubernetes/issues/73779
    removed("/var/lib/kubelet/config.yaml", on),
    // https://github.com/openshift/origin/issues/9931
    { script: "sysctl net.ipv4.ip_forward=0", finding: /net.ipv4.ip_forward is 0 instead of 1/ },
    // https://github.com/puppetlabs/puppetlabs-kubernetes/issues/207
    { script: "systemctl disable kubelet", finding: /kubelet is disabled/ },
    {
        script: `echo 'disabled_plugins = ["cri"]' >/etc/containerd/config.toml`,
        on,
        finding: /config.toml was changed/,
    },
    { script: "systemctl stop pulumi-kubeadm-etcd-snapshot.timer", finding: /snapshot timer is not active/ },
    {
        script: "rm /usr/local/bin/kubelet; install /dev/stdin /usr/local/bin/kubelet <<<'echo Kubernetes v1.30.0'",
        on,
        finding: /kubelet \S+ is running, but 1.30.0 is installed/,
    },
    removed("/etc/kubernetes/pki/front-proxy-client.key"),
    removed("/etc/kubernetes/admin.conf"),
];

// https://github.com/vmware-archive/cluster-api-upgrade-tool/issues/137
export const lostRole: Damage = {
    script: "k label node control-plane-1 node-role.kubernetes.io/control-plane-",
    finding: /lacks the label node-role/,
};

// https://github.com/kubernetes/kubernetes/issues/121961
export const brokenApiServer: Damage = {
    script: `sed -i 's/- --secure-port=6443/&\\n    - --token-auth-file=none/' ${manifests}/kube-apiserver.yaml
        while pgrep --exact kube-apiserver; do sleep 1; done`,
    finding: /kube-apiserver.yaml was changed/,
};

export const stoppedHaproxy: Damage = {
    script: "systemctl mask --now haproxy",
    on: "load-balancer",
    finding: /haproxy is not running/,
};

// https://github.com/kubernetes/kubeadm/issues/3308
export const lockedOut: Damage = {
    script: "k delete clusterrolebinding kubeadm:cluster-admins --wait=false",
    finding: /admin kubeconfig is denied/,
};

/** A temporary Node claims the freed podCIDR, so that the deleted Node cannot get the same one again. */
export function deletedNode(name: string): Damage {
    return {
        script: `k delete node ${name}; ${created({ apiVersion: "v1", kind: "Node", metadata: { name: "other" } })}
            k wait node other --for 'jsonpath={.spec.podCIDR}' --timeout 90s; k delete node other`,
        finding: new RegExp(`^${name}: is in the configuration, but not a node`),
    };
}

/** Fills an etcd that has a small quota with old revisions of one key. */
export const fullEtcd: Damage = {
    script: "while head -c 1000000 /dev/zero | tr '\\0' x | etcd put /filler; do :; done",
    finding: /etcd has raised the alarm NOSPACE/,
};

export const editedCorefile: Damage = {
    script: `k get configmap coredns --output yaml |
        sed '/disable success/,/}/d; s/cache 30 {/cache 30/; s#/etc/resolv.conf#127.0.0.1:5353#' | k replace --filename -`,
    finding: /ConfigMap kube-system\/coredns was edited: data.Corefile/,
};

const gone = { namespace: "default", name: "gone" };

export const upgradeBlockers: readonly Damage[] = [
    {
        script: "k create poddisruptionbudget strict --selector k8s-app=pulumi-kubeadm-metrics-server --max-unavailable 0",
        finding: /PodDisruptionBudget kube-system\/strict allows no disruption/,
    },
    {
        script: created({
            apiVersion: "admissionregistration.k8s.io/v1",
            kind: "ValidatingWebhookConfiguration",
            metadata: { name: "gone" },
            webhooks: [
                {
                    name: "gone.example.com",
                    admissionReviewVersions: ["v1"],
                    sideEffects: "None",
                    clientConfig: { service: gone },
                    rules: [{ apiGroups: [""], apiVersions: ["v1"], operations: ["CREATE"], resources: ["pods"] }],
                },
            ],
        }),
        finding: /webhook gone.example.com rejects/,
    },
];

export const leftovers: readonly Damage[] = [
    {
        script: created({
            apiVersion: "apiregistration.k8s.io/v1",
            kind: "APIService",
            metadata: { name: "v1.example.com" },
            spec: { group: "example.com", version: "v1", service: gone, groupPriorityMinimum: 1, versionPriority: 1 },
        }),
        finding: /APIService v1.example.com is unavailable/,
    },
    // https://github.com/kubernetes/kubernetes/issues/55596
    {
        script: `cp ${manifests}/kube-scheduler.yaml '${manifests}/scheduler copy'`,
        finding: /scheduler copy is a static pod/,
    },
    // https://github.com/kubernetes/kubeadm/issues/1432
    {
        script: "etcd member add old --learner --peer-urls https://127.0.0.1:1",
        finding: /member of etcd, but has never started/,
    },
    {
        script: created({ apiVersion: "v1", kind: "Node", metadata: { name: "old" } }),
        finding: /^old: is a node of the cluster, but/,
    },
    { script: "k cordon worker-1", finding: /cordoned/ },
    { script: "k scale deployment coredns --replicas 0", finding: /CoreDNS is scaled to 0/ },
];

// https://github.com/kubernetes/kubeadm/issues/673
export const resetWorker: Damage = {
    script: "kubeadm reset --force",
    on,
    finding: /^worker-1: .* possibly due to kubeadm reset/,
};
