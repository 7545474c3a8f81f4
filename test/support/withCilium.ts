/** Settings of a cluster with Cilium, which requires machines with internet access. */
export const withCilium = {
    cni: "cilium",
    platform: "aws",
    awsZones: ["eu-central-1a", "eu-central-1b", "eu-central-1c"],
    awsAllowedCidrs: ["203.0.113.7/32"],
};

/** The setting that pins a version of Cilium's chart. */
export function chartOf(version: string): { ciliumChart: string } {
    return { ciliumChart: `${version}@sha256:${"a".repeat(64)}` };
}
