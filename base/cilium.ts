import { fileDownloads, helmDownloads, type PinnedFile } from "./addonSoftware";

/** A release of Cilium's chart. The chart pins its images by digest. */
export interface CiliumChart {
    readonly version: string;
    /** The chart's `digest` in the index of the Helm repository. */
    readonly sha256: string;
}

/** The Cilium chart that a new cluster gets if `ciliumChart` is not set. */
export const defaultChart: CiliumChart = {
    version: "1.20.5",
    sha256: "0c7592eb75179ecf46dd3ec22145916f0164c4401214ea15afb5b230b1d11a21",
};

/**
 * Every Cilium chart that has been the default in a pulumi-kubeadm release. Old entries remain so that existing
 * clusters can keep their version.
 */
export const knownCharts: readonly CiliumChart[] = [
    { version: "1.20.0", sha256: "c5f013912360d1a334f44ef25f36da59ba3414cdb48f466ee12d0c4fdff27883" },
    defaultChart,
];

export function ciliumChartFile({ version, sha256 }: CiliumChart = defaultChart): PinnedFile {
    return { path: `helm.cilium.io/cilium-${version}.tgz`, sha256 };
}

/** Lists Helm and the Cilium chart for the shell scripts to download. See `downloadLines` for the format. */
export function ciliumDownloads(chart?: CiliumChart): string[] {
    return [...helmDownloads, ...fileDownloads([ciliumChartFile(chart)])];
}
