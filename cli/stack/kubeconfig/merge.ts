/* Adds a cluster to the user's kubeconfig, keeps it current, and removes it. */
import { randomInt } from "node:crypto";
import { existsSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { kubeconfigField, serverName } from "../apiServer";
import type { Cluster } from "../cluster";
import { resultsFolder } from "../clusterFiles";
import { readIfPresent, replaceFile } from "../files";
import { savedLoginKeys } from "../loginKeys";
import { freePort } from "../portForward";
import type { Stack } from "../stack";
import type { ApiRoute } from "../tunnel";
import { disownEntries, type Entries, hasEntries, putEntries, removeEntries, selectContext } from "./entries";
import { installPlugin, removePlugin } from "./tunnelPlugin";
import { checkKubeconfigs, editKubeconfigs, type Paths, userKubeconfigs } from "./userFiles";

/** What the stack's folder records about its last merge. */
interface Merge {
    readonly paths: Paths;
    /** The local port of the tunnel; absent if kubectl connects directly. */
    readonly port?: number;
}

const recordName = "merged-kubeconfig.json";
const pluginName = "tunnel";

/** Throws if the cluster could not be merged into the user's kubeconfig. Changes nothing. */
export function checkMerge(): void {
    const paths = userKubeconfigs();
    if (/\/\.state\/[^/]+\/kubeconfig$/.test(paths[0])) {
        throw new Error(
            `KUBECONFIG names ${paths[0]}, which pulumi-kubeadm overwrites; unset it, or name another file`,
        );
    }
    checkKubeconfigs(paths);
}

/** Merges the cluster into the user's kubeconfig, makes its context the current one, and returns a report. */
export async function mergeKubeconfig(stack: Stack, cluster: Cluster, route: ApiRoute): Promise<string> {
    const [folder, paths] = [resultsFolder(stack, cluster), userKubeconfigs()];
    const needsTunnel = route.server !== undefined || route.problem !== undefined;
    await removePlugin(join(folder, pluginName));
    const merge: Merge = needsTunnel ? { paths, port: await tunnelPort(lastMerge(folder)?.port) } : { paths };
    const entries = entriesOf(stack, cluster, merge, route);
    const context = editKubeconfigs(paths, (documents) => {
        const name = putEntries(documents, entries);
        selectContext(documents, name);
        return name;
    });
    replaceFile(join(folder, recordName), JSON.stringify(merge));
    if (!needsTunnel && (statSync(paths[0]).mode & 0o044) !== 0) {
        console.error(
            `warning: other users may read the cluster's admin key in ${paths[0]}; restrict it with chmod 600`,
        );
    }
    const note = needsTunnel ? "; kubectl opens an SSH tunnel when it needs one" : "";
    return `the current context of ${paths[0]} is now ${context}${note}`;
}

/** Updates the entries of an earlier merge, if they still exist: an update may renew keys or replace machines. */
export function refreshMerge(stack: Stack, cluster: Cluster, route: ApiRoute): void {
    const merge = lastMerge(stack.folder);
    if (merge !== undefined) {
        editKubeconfigs(merge.paths, (documents) => {
            if (hasEntries(documents, stack.folder)) {
                putEntries(documents, entriesOf(stack, cluster, merge, route));
            }
        });
    }
}

/** Undoes an earlier merge. A cluster that keeps running keeps its entries, unless they need the stack's folder. */
export async function undoMerge({ folder }: Stack, keepsCluster: boolean): Promise<void> {
    await removePlugin(join(folder, pluginName));
    const merge = lastMerge(folder);
    if (merge !== undefined) {
        editKubeconfigs(merge.paths, (documents) => {
            (keepsCluster && merge.port === undefined ? disownEntries : removeEntries)(documents, folder);
        });
        rmSync(join(folder, recordName));
    }
}

function lastMerge(folder: string): Merge | undefined {
    const file = join(folder, recordName);
    return existsSync(file) ? (JSON.parse(readIfPresent(file)) as Merge) : undefined;
}

/** A free port below the ephemeral range, where no outgoing connection takes it while the tunnel is closed. */
async function tunnelPort(port = randomInt(20_000, 30_000)): Promise<number> {
    return (await freePort(port)) === port ? port : tunnelPort();
}

function entriesOf(stack: Stack, cluster: Cluster, { port }: Merge, { gateway }: ApiRoute): Entries {
    const { kubeconfig, facts } = cluster;
    const folder = resultsFolder(stack, cluster);
    const keys = cluster.loginKey === "" ? savedLoginKeys(stack) : [];
    const fields = (...names: Parameters<typeof kubeconfigField>[1][]): object =>
        Object.fromEntries(names.map((name) => [name, kubeconfigField(kubeconfig, name)]));
    const direct = {
        owner: folder,
        name: facts.clusterName,
        cluster: fields("server", "certificate-authority-data"),
        user: fields("client-certificate-data", "client-key-data"),
    };
    return port === undefined
        ? direct
        : {
              ...direct,
              cluster: {
                  ...direct.cluster,
                  server: `https://127.0.0.1:${port}`,
                  "tls-server-name": serverName(kubeconfig),
              },
              user: installPlugin(join(folder, pluginName), { cluster, port, proven: gateway, keys }),
          };
}
