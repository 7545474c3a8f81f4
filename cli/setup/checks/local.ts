import type { ClusterConfig } from "../../../config/clusterConfig";
import { projectName } from "../../../config/projectName";
import { addresses, type Container, containers, isPortInUse, otherNetworks, routes, size } from "./computer";
import type { Finding } from "./finding";
import { subnetFindings } from "./network";
import { diskFindings, type Folder, roomFindings } from "./room";

/**
 * Checks that this computer can run the cluster in Docker containers (platform `local`). `hasState` is false only if
 * the stack is known to have no Pulumi state.
 */
export async function localFindings(
    config: ClusterConfig,
    hasState: boolean,
    folders: readonly Folder[],
): Promise<Finding[]> {
    const cluster = `${projectName}-${config.clusterName}`;
    const running = containers();
    const own = running.filter((each) => each.cluster === cluster);
    return [
        ...(own.length > 0 && !hasState ? [unrecordedMachines(cluster, own)] : []),
        ...(await portFindings("localApiPort", config, running, cluster)),
        ...(await portFindings("localSshPort", config, running, cluster)),
        ...(config.ingress === "traefik" ? await portFindings("localHttpPort", config, running, cluster) : []),
        ...(config.ingress === "traefik" ? await portFindings("localHttpsPort", config, running, cluster) : []),
        ...subnetFindings(config.localSubnet, {
            ofDocker: otherNetworks(cluster),
            routes: routes(),
            addresses: addresses(),
        }).filter(
            // If the cluster is already running, report only errors. Advisory notes were shown when it was created.
            ({ isProblem }) => isProblem || own.length === 0,
        ),
        ...(own.length > 0 ? diskFindings(folders.slice(0, 1)) : roomFindings(config, { ...size(), folders })),
    ];
}

/**
 * Reports that the cluster's containers exist although the project folder has no Pulumi state. Running `pulumi up`
 * would replace the containers.
 */
function unrecordedMachines(cluster: string, own: readonly Container[]): Finding {
    const text =
        `the cluster ${cluster} runs on this computer (${own.length} containers), but its Pulumi state is not in this folder; ` +
        "use the folder that created the cluster, or set another clusterName here";
    return { isProblem: true, text };
}

async function portFindings(
    key: "localApiPort" | "localSshPort" | "localHttpPort" | "localHttpsPort",
    { [key]: port }: ClusterConfig,
    running: readonly Container[],
    cluster: string,
): Promise<Finding[]> {
    if (port === undefined) {
        return [];
    }
    const holder = running.find(
        ({ ports }) => ports.includes(`127.0.0.1:${port}->`) || ports.includes(`0.0.0.0:${port}->`),
    );
    if (holder?.cluster === cluster || (holder === undefined && !(await isPortInUse(port)))) {
        return [];
    }
    const by = holder === undefined ? "" : ` by the container ${holder.name}`;
    return [
        {
            isProblem: true,
            text: `${key}: ${port} is already in use on this computer${by}; choose another port, or free this port`,
        },
    ];
}
