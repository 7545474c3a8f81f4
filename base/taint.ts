/** Parses a taint of the form "key=value:Effect" or "key:Effect". */
export function parseTaint(text: string): { key: string; value?: string; effect: string } {
    const [keyAndValue = "", effect = ""] = text.split(":");
    const [key = "", value] = keyAndValue.split("=");
    return { key, ...(value === undefined ? {} : { value }), effect };
}

/**
 * Builds tolerations for the standard control plane taint and for `taints`. Do not use a wildcard toleration instead,
 * because the pod would then also tolerate cordoned and unreachable nodes.
 */
export function tolerationsOf(taints: readonly string[]): Record<string, string>[] {
    return [...new Set(["node-role.kubernetes.io/control-plane:NoSchedule", ...taints])]
        .map(parseTaint)
        .map(({ key, effect }) => ({ key, operator: "Exists", effect }));
}
