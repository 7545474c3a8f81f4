import { parseVersion } from "../../config/values/version";
import type { ClusterFacts } from "./clusterFacts";

/** Refuses the changes that a running Cilium does not support. */
export function ciliumRules(before: ClusterFacts, after: ClusterFacts): string[] {
    const { ciliumVersion: from = "" } = before;
    const { ciliumVersion: to = "" } = after;
    const [running, wanted] = [parseVersion(from), parseVersion(to)];
    if (running === undefined || wanted === undefined) {
        return [];
    }
    const minors = wanted.minor - running.minor;
    const [was, is] = [before.settings.kubeProxyMode, after.settings.kubeProxyMode];
    return [
        ...(Math.abs(minors) > 1
            ? [
                  `ciliumChart: ${from} cannot become ${to}, as Cilium can move only one minor version at a time; ` +
                      `use chart version ${running.major}.${running.minor + Math.sign(minors)} first`,
              ]
            : []),
        ...((was === "none") === (is === "none")
            ? []
            : [
                  `kubeProxyMode: ${was} cannot become ${is}, because switching between kube-proxy and Cilium would break connections to Services; ` +
                      "restore the previous value, or create a second stack and move the workloads",
              ]),
    ];
}
