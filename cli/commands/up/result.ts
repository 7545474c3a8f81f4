import { writeClusterFiles } from "../../stack/clusterFiles";
import { findCluster } from "../../stack/findCluster";
import { withKubectl } from "../../stack/kubectl";
import { IncompleteClusterError } from "../../stack/parseCluster";
import { runForeground } from "../../stack/process";
import type { Stack } from "../../stack/stack";

/**
 * Writes the kubeconfig, and prints the nodes and suggested next commands. Prints only a notice if the cluster is still
 * incomplete, for example after a first `pulumi up --target`.
 */
export async function showResult(stack: Stack): Promise<void> {
    const { name, qualifiedName } = stack;
    const cluster = await findCluster(stack).catch((error: unknown) => {
        if (!(error instanceof IncompleteClusterError)) {
            throw error;
        }
        console.error(error.message);
    });
    if (cluster === undefined) {
        return;
    }
    writeClusterFiles(stack, cluster);
    console.log("");
    // A failure to list the nodes is only printed, because the update itself has succeeded.
    await withKubectl(stack, (kubectl, args) => runForeground(kubectl, [...args, "get", "nodes"])).catch(
        (error: unknown) => {
            console.error(error instanceof Error ? error.message : error);
        },
    );
    const npm = qualifiedName === "dev" ? "npm" : `PULUMI_STACK=${qualifiedName} npm`;
    const [edit, stop] =
        cluster.facts.adoption === "observe"
            ? [
                  "manage      Pulumi does not change the nodes yet; to allow changes, set `adoption: manage` in",
                  `detach      ${npm} stop (with "adoption: observe", this leaves the cluster running)`,
              ]
            : ["change      edit", `stop        ${npm} stop`];
    console.log(`
  endpoint    https://${cluster.endpoint} from the nodes, ${/^ *server: (.*)/m.exec(cluster.kubeconfig)?.[1] ?? ""} from this computer
  kubeconfig  .state/${name}/kubeconfig
  inspect     ${npm} run kubectl -- get pods --all-namespaces
  ssh         ${npm} run pulumi -- stack output sshCommands
  ${edit} Pulumi.${name}.yaml, ${npm} run review, then ${npm} start
  ${stop}`);
}
