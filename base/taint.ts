/** Parses a taint of the form "key=value:Effect" or "key:Effect". */
export function parseTaint(text: string): { key: string; value?: string; effect: string } {
    const [keyAndValue = "", effect = ""] = text.split(":");
    const [key = "", value] = keyAndValue.split("=");
    return { key, ...(value === undefined ? {} : { value }), effect };
}

/**
 * Builds tolerations for the standard control plane taint and for `taints`. Each taint is listed by key, because a
 * wildcard toleration would keep a pod on a drained or dead node.
 */
export function tolerationsOf(taints: readonly string[]): Record<string, string>[] {
    return [...new Set(["node-role.kubernetes.io/control-plane:NoSchedule", ...taints])]
        .map(parseTaint)
        .map(({ key, effect }) => ({ key, operator: "Exists", effect }));
}
