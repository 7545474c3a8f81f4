import { findRisks, type ReadApi, type Risk, stopsUpgrade } from "./risks";

interface Node {
    readonly metadata: { readonly name: string; readonly annotations?: Readonly<Record<string, string>> };
    readonly status: {
        readonly conditions?: readonly { readonly type: string; readonly status: string }[];
        readonly nodeInfo: { readonly kubeletVersion: string; readonly containerRuntimeVersion?: string };
    };
}

/**
 * Checks the running cluster before an upgrade. When an interrupted upgrade is resumed, failed checks are only
 * warnings, because they may be caused by a node that is still drained. `containerd` is its new version, if that
 * changes, which drains the nodes as a new minor version does.
 */
export async function checkUpgrade(
    read: ReadApi,
    from: string,
    to: string,
    containerd?: string,
): Promise<Record<"refusals" | "warnings", string[]>> {
    const [risks, [body = "{}"]] = await Promise.all([findRisks(read, from), read(["/api/v1/nodes"])]);
    const { items: nodes = [] } = JSON.parse(body) as { items?: readonly Node[] };
    const hasBegun = nodes.some(
        ({ metadata, status }) =>
            (from === to
                ? status.nodeInfo.containerRuntimeVersion?.replace(/^.*\/v?/, "") === containerd
                : status.nodeInfo.kubeletVersion === `v${to}`) ||
            metadata.annotations?.["pulumi-kubeadm/drained"]?.startsWith(`${to}-`) === true,
    );
    const fullDisks = nodes
        .filter((node) =>
            node.status.conditions?.some(({ type, status }) => type === "DiskPressure" && status === "True"),
        )
        .map(({ metadata: { name } }) => `${name} is low on disk space (DiskPressure); free up space on that node`);
    const isBlocker = (risk: Risk): boolean =>
        containerd === undefined ? stopsUpgrade(risk, from, to) : risk.stops !== undefined;
    const subject =
        from === to
            ? `software: the upgrade to containerd ${containerd ?? ""}`
            : `kubernetesVersion: the upgrade to ${to}`;
    const lines = (stops: boolean): string[] =>
        risks.filter((risk) => isBlocker(risk) === stops).map(({ what, advice }) => `${what}; ${advice}`);
    const blockers = [...fullDisks, ...lines(true)];
    return {
        refusals: hasBegun ? [] : blockers.map((line) => `${subject} would stop halfway: ${line}`),
        warnings: [...(hasBegun ? blockers : []), ...lines(false)],
    };
}
