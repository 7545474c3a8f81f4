import { isDualStack } from "../../base/subnet";
import { Script } from "../machine/script";
import type { NodeArgs } from "./context";

/** The script that installs the container runtime and Kubernetes on a new machine. */
export const prepare = new Script(
    "components/node/prepare.sh",
    "download.sh",
    "first-boot.sh",
    "machine-checks.sh",
    "preflight.sh",
    "registry-mirror.sh",
    "containerd-settings.sh",
    "containerd.sh",
    "images.sh",
    "kubernetes.sh",
    "credential-provider.sh",
);
export const prepareControlPlane = prepare.with(
    "pod-network.sh",
    "earlier-use.sh",
    "etcd-tools.sh",
    "api-server.sh",
    "certificate-files.sh",
    "expired-certificates.sh",
);
export const prepareWorker = prepare.with("pod-network.sh", "earlier-use.sh");
export const init = new Script(
    "components/node/init.sh",
    "kubeadm.sh",
    "proxy.sh",
    "kube-proxy.sh",
    "records.sh",
    "restore.sh",
    "own-node.sh",
);
export const setSysctls = new Script("components/node/set-sysctls.sh");
export const setSysctlGlobs = new Script("components/node/set-sysctl-globs.sh");
// The scripts named `...Member` are for control planes that run an etcd member.
export const admit = new Script(
    "components/node/admit.sh",
    "kubectl.sh",
    "bootstrap-token.sh",
    "drained.sh",
    "empty-node.sh",
    "lease.sh",
    "turn.sh",
    "evict.sh",
    "place.sh",
);
export const admitMember = admit.with("etcdctl.sh", "etcd-members.sh", "predecessors.sh", "join-turn.sh");
export const join = new Script("components/node/join.sh", "kubeadm.sh");
export const joinMember = join.with("proxy.sh", "wake-kubelet.sh", "etcdctl.sh", "etcd-members.sh", "own-node.sh");
export const joinControlPlane = join.with("proxy.sh", "wake-kubelet.sh", "own-node.sh");
export const storedAdmit = admit.with("close-connection.sh");
export const storedJoin = join.with("own-node.sh", "close-connection.sh");
export const drain = new Script(
    "components/node/drain.sh",
    "kubectl.sh",
    "drained.sh",
    "empty-node.sh",
    "lease.sh",
    "turn.sh",
);
export const settleWorker = new Script(
    "components/node/settle.sh",
    "download.sh",
    "registry-mirror.sh",
    "containerd-settings.sh",
    "containerd.sh",
    "images.sh",
    "kubernetes.sh",
    "kubeadm.sh",
    "kubelet.sh",
    "proxy.sh",
    "drift.sh",
    "edits.sh",
);
export const settleControlPlane = settleWorker.with(
    "kube-proxy.sh",
    "static-pods.sh",
    "static-pod.sh",
    "api-server.sh",
    "component-health.sh",
    "certificate-files.sh",
    "certificates.sh",
    "etcd-tools.sh",
    "timer.sh",
    "backup.sh",
    "control-plane.sh",
    "other-control-planes.sh",
    "edited-objects.sh",
    "records.sh",
);
export const membership = new Script("components/node/membership.sh", "kubectl.sh", "drained.sh");

/** Builds prepare.sh for a node. Includes optional helper scripts only if the cluster needs them. */
export function prepareScript({ role, context }: NodeArgs): Script {
    const script = role === "worker" ? prepareWorker : prepareControlPlane;
    return isDualStack(context.clusterConfiguration) ? script.with("ipv6.sh") : script;
}

/**
 * Builds settle.sh, the script that applies configuration changes and upgrades to a running node. Each optional part
 * declares a value of its own, because only a changed value reruns the step.
 */
export function settleScript({ role, context }: NodeArgs): Script {
    const script = role === "worker" ? settleWorker : settleControlPlane;
    const parts = [
        ...(context.isAdopted === true ? ["convert-node.sh"] : []),
        ...(context.pki.rotation === undefined ? [] : ["rotate-keys.sh"]),
    ];
    return parts.length === 0 ? script : script.with(...parts);
}
