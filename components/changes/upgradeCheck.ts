import { findRisks, type ReadApi, stopsUpgrade } from "./risks";

interface Node {
    readonly metadata: { readonly name: string; readonly annotations?: Readonly<Record<string, string>> };
    readonly status: {
        readonly conditions?: readonly { readonly type: string; readonly status: string }[];
        readonly nodeInfo: { readonly kubeletVersion: string };
    };
}

/**
 * Checks the running cluster before an upgrade. When an interrupted upgrade is resumed, failed checks are only
 * warnings, because they may be caused by a node that is still drained.
 */
export async function checkUpgrade(
    read: ReadApi,
    from: string,
    to: string,
): Promise<Record<"refusals" | "warnings", string[]>> {
    const [risks, [body = "{}"]] = await Promise.all([findRisks(read, from), read(["/api/v1/nodes"])]);
    const { items: nodes = [] } = JSON.parse(body) as { items?: readonly Node[] };
    const hasBegun = nodes.some(
        ({ metadata, status }) =>
            status.nodeInfo.kubeletVersion === `v${to}` ||
            metadata.annotations?.["pulumi-kubeadm/drained"]?.startsWith(`${to}-`) === true,
    );
    const fullDisks = nodes
        .filter((node) =>
            node.status.conditions?.some(({ type, status }) => type === "DiskPressure" && status === "True"),
        )
        .map(({ metadata: { name } }) => `${name} is low on disk space (DiskPressure); free up space on that node`);
    const lines = (stops: boolean): string[] =>
        risks.filter((risk) => stopsUpgrade(risk, from, to) === stops).map(({ what, advice }) => `${what}; ${advice}`);
    const blockers = [...fullDisks, ...lines(true)];
    return {
        refusals: hasBegun
            ? []
            : blockers.map((line) => `kubernetesVersion: the upgrade to ${to} would stop halfway: ${line}`),
        warnings: [...(hasBegun ? blockers : []), ...lines(false)],
    };
}
