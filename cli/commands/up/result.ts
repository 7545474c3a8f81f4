import { messageOf } from "../../../config/values/readers";
import { kubeconfigField } from "../../stack/apiServer";
import type { Cluster } from "../../stack/cluster";
import { writeClusterFiles } from "../../stack/clusterFiles";
import { findCluster } from "../../stack/findCluster";
import { mergeKubeconfig, refreshMerge } from "../../stack/kubeconfig/merge";
import { kubectlOver, redirectKubectlCache } from "../../stack/kubectl";
import { IncompleteClusterError } from "../../stack/parseCluster";
import { runForeground } from "../../stack/process";
import { inProjectTerms, type Stack } from "../../stack/stack";
import { type ApiRoute, withTunnel } from "../../stack/tunnel";

/**
 * Writes the kubeconfig, and prints the nodes and suggested next commands. Prints only a notice if the cluster is still
 * incomplete, for example after a first `pulumi up --target`.
 */
export async function showResult(stack: Stack, merges: boolean): Promise<void> {
    const cluster = await findCluster(stack).catch((error: unknown) => {
        if (!(error instanceof IncompleteClusterError)) {
            throw error;
        }
        console.error(error.message);
    });
    if (cluster === undefined) {
        return;
    }
    const keyFolder = writeClusterFiles(stack, cluster);
    console.log("");
    await withTunnel({ cluster, keyFolder }, async (route) => {
        // A failure to list the nodes is only printed, because the update itself has succeeded.
        try {
            redirectKubectlCache();
            const [kubectl, args] = kubectlOver(route, cluster, keyFolder);
            await runForeground(kubectl, [...args, "get", "nodes"]);
        } catch (error) {
            console.error(messageOf(error));
        }
        let merged: string | undefined;
        try {
            if (merges) {
                merged = await mergeKubeconfig(stack, cluster, route);
            } else {
                refreshMerge(stack, cluster, route);
            }
        } catch (error) {
            const message = `the cluster is up to date, but your kubeconfig is not: ${messageOf(error)}. Then run npx pulumi-kubeadm kubeconfig --merge`;
            if (merges) {
                throw new Error(message, { cause: error });
            }
            console.error(inProjectTerms(stack, `warning: ${message}`));
        }
        console.log(inProjectTerms(stack, nextSteps(stack, cluster, route, merged)));
    });
}

function nextSteps(
    { name, qualifiedName }: Stack,
    cluster: Cluster,
    route: ApiRoute,
    merged: string | undefined,
): string {
    const prefix = qualifiedName === "dev" ? "" : `PULUMI_STACK=${qualifiedName} `;
    const npm = `${prefix}npm`;
    const [edit, stop] =
        cluster.facts.adoption === "observe"
            ? [
                  "manage      Pulumi does not change the nodes yet; to allow changes, set `adoption: manage` in",
                  `detach      ${npm} stop (with "adoption: observe", this leaves the cluster running)`,
              ]
            : ["change      edit", `stop        ${npm} stop`];
    const way =
        (route.server ?? route.problem) === undefined ? kubeconfigField(cluster.kubeconfig, "server") : "an SSH tunnel";
    return `
  endpoint    https://${cluster.endpoint} from the nodes, ${way} from this computer
  kubeconfig  ${merged ?? `.state/${name}/kubeconfig`}
  inspect     ${merged === undefined ? `${npm} run kubectl --` : "kubectl"} get pods --all-namespaces
  ssh         ${prefix}npx pulumi-kubeadm ssh ${cluster.nodes[0]?.name ?? "NODE"}
  ${edit} Pulumi.${name}.yaml, ${npm} run review, then ${npm} start
  ${stop}`;
}
