import type { Finding } from "../../health/finding";
import type { Fix } from "../../health/fix";

/** The order in which fixes run. Services and etcd come first, because the later fixes need the Kubernetes API. */
const order = [
    "forget", // Mark a binary as not installed, so that "step" reinstalls it.
    "start", // Start a systemd unit.
    "etcd", // Free space in etcd.
    "grant-admin", // Recreate the administrators' ClusterRoleBinding.
    "register", // Recreate a deleted Node.
    "node", // Set a Node's labels and taints.
    "pod", // Recreate a pod.
    "object", // Undo manual edits of a Kubernetes object.
    "step", // Rerun a setup script.
];

/** The fixes for these findings, each once and in a safe order. Findings that were already `attempted` are skipped. */
export function planRepair(findings: readonly Finding[], attempted: readonly Finding[] = []): Fix[] {
    const keyOf = ({ subject, fixes }: Finding): string => JSON.stringify([subject, fixes]);
    const tried = new Set(attempted.map(keyOf));
    const fixes = findings.filter((finding) => !tried.has(keyOf(finding))).flatMap((finding) => finding.fixes ?? []);
    const deleted = fixes.flatMap((fix) => (fix.kind === "machine" && fix.action === "register" ? fix.machine : []));
    const rank = (fix: Fix): number => {
        if (fix.kind !== "machine") {
            return order.indexOf(fix.kind);
        }
        // Postpone kubelet fixes until a deleted Node has been recreated ("node" comes after "register").
        // Otherwise the kubelet would register while its machine still uses the old pod subnet.
        return order.indexOf(fix.target === "kubelet" && deleted.includes(fix.machine) ? "node" : fix.action);
    };
    return [...new Map(fixes.map((fix) => [JSON.stringify(fix), fix])).values()].sort(
        (one, other) => rank(one) - rank(other),
    );
}

export function describeFix(fix: Fix): string {
    switch (fix.kind) {
        case "machine":
            return {
                start: `enable and start ${fix.target ?? ""} on ${fix.machine}`,
                forget: `schedule ${fix.target ?? ""} for reinstallation on ${fix.machine}`,
                register: `recreate the deleted Node ${fix.machine} by resetting the machine's pod network and restarting the kubelet`,
                "grant-admin": `recreate the ClusterRoleBinding kubeadm:cluster-admins with kubectl on ${fix.machine}`,
            }[fix.action];
        case "etcd":
            return "compact etcd, defragment one member at a time, and clear the NOSPACE alarm";
        case "node":
            return `apply the configured labels and taints to ${fix.machine}`;
        case "pod":
            return `recreate the pod ${fix.namespace}/${fix.name}`;
        case "object":
            return `restore ${fix.path.split("/").slice(-2).join("/")}`;
        case "step":
            return `rerun the setup script ${fix.name}`;
    }
}
