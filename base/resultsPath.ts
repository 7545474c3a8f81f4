import { join } from "node:path";

/** The folder of a cluster's backups and reports, relative to `.state/STACK`. `component` names a KubeadmCluster. */
export function resultsPath(component = ""): string {
    // The name may contain slashes or start with a dot.
    return component === "" ? "" : join("clusters", encodeURIComponent(component).replace(/^\./, "%2E"));
}
