import { LocalCluster, removeTemporaryFiles, type Settings } from "./cluster";

const clusters: LocalCluster[] = [];

export const controlPlanes = ["control-plane-1", "control-plane-2", "control-plane-3"];

/** A cluster of local machines in a network of its own: 172.31.NETWORK.0/24. */
export function localCluster(stack: string, network: number, settings: Settings): LocalCluster {
    const own = { localSubnet: `172.31.${network}.0/24`, localApiPort: 27_000 + network };
    return newCluster(stack, { platform: "local", ...own, ...settings });
}

/** A cluster that is destroyed after the tests, whether they pass or fail. */
export function newCluster(stack: string, settings: Settings): LocalCluster {
    const made = new LocalCluster(stack, settings);
    clusters.push(made);
    return made;
}

after(async () => {
    for (const each of clusters) {
        await each.stop();
    }
    removeTemporaryFiles();
});
