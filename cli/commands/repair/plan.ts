import type { Finding } from "../../health/finding";
import type { Fix } from "../../health/fix";

/**
 * The order in which fixes run: systemd services, then etcd, then anything that writes to the Kubernetes API. Each
 * entry is a `MachineAction` or the `kind` of a `Fix`.
 */
const order = ["forget", "start", "etcd", "grant-admin", "register", "node", "pod", "object", "step"];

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
        // If the Node object was deleted, delay starting its kubelet until the "register" fix has reset the machine's
        // pod network. Otherwise the kubelet would recreate the Node before that reset.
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
                forget: `mark ${fix.target ?? ""} on ${fix.machine} for reinstallation`,
                register: `reset the pod network of ${fix.machine} and restart its kubelet, which registers the Node`,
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
