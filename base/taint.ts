/** A taint that is written as "key=value:Effect" or "key:Effect". */
export function parseTaint(text: string): { key: string; value?: string; effect: string } {
    const [keyAndValue = "", effect = ""] = text.split(":");
    const [key = "", value] = keyAndValue.split("=");
    return { key, ...(value === undefined ? {} : { value }), effect };
}

/** Of a controller on control planes with these taints. Not of all taints: it must leave a node that is drained or dead. */
export function tolerationsOf(taints: readonly string[]): Record<string, string>[] {
    return [...new Set(["node-role.kubernetes.io/control-plane:NoSchedule", ...taints])]
        .map(parseTaint)
        .map(({ key, effect }) => ({ key, operator: "Exists", effect }));
}
