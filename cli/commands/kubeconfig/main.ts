import { apiAnswers, kubeconfigField } from "../../stack/apiServer";
import { writeClusterFiles } from "../../stack/clusterFiles";
import { connect } from "../../stack/connect";
import { findCluster } from "../../stack/findCluster";
import { checkMerge, mergeKubeconfig } from "../../stack/kubeconfig/merge";
import type { Stack } from "../../stack/stack";
import { withTunnel } from "../../stack/tunnel";

/** Prints the self-contained admin kubeconfig. */
export async function print(stack: Stack): Promise<void> {
    connect(stack);
    const { kubeconfig, machines } = await findCluster(stack);
    console.log(kubeconfig.trimEnd());
    if (machines.some(({ bastion }) => bastion !== undefined) && !(await apiAnswers(kubeconfig))) {
        console.error(
            `note: this computer does not reach ${kubeconfigField(kubeconfig, "server")}; to connect through SSH, use --merge or the command tunnel`,
        );
    }
}

/** Merges the cluster into the user's kubeconfig. */
export async function merge(stack: Stack): Promise<void> {
    checkMerge();
    connect(stack);
    const cluster = await findCluster(stack);
    await withTunnel({ cluster, keyFolder: writeClusterFiles(stack, cluster) }, async (route) => {
        if (route.problem !== undefined) {
            throw new Error(route.problem);
        }
        console.log(await mergeKubeconfig(stack, cluster, route));
    });
}
