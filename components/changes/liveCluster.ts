import type * as pulumi from "@pulumi/pulumi";
import { askMachine } from "../machine/askMachine";
import type { Connection } from "../machine/machine";
import { Script } from "../machine/script";
import type { Storage, VolumeSpec } from "./localVolumes";

const readCluster = new Script("components/cluster/read-cluster.sh", "kubectl-once.sh", "state.sh");

/**
 * The possible results of contacting the API server through a machine, from most to least conclusive:
 * - `live`: the API server answered.
 * - `foreign`: an API server answered, but it does not use this cluster's CA.
 * - `down`: SSH worked, but the API server did not answer.
 * - `unreachable`: SSH failed.
 */
const verdicts = ["live", "foreign", "down", "unreachable"] as const;

/** The data read from the running cluster before an update. */
export interface LiveCluster extends Storage {
    readonly api: (typeof verdicts)[number];
    /**
     * The data of the ConfigMap `pulumi-kubeadm-state`, such as `stack-id` and `serial` (a revision number). Used to
     * detect a Pulumi state that is outdated or belongs to another cluster.
     */
    readonly record: Readonly<Record<string, string>> | undefined;
    /** The resourceVersion of that ConfigMap. */
    readonly version?: string | undefined;
    /** The claim of an unfinished update, as the admin machine has it. */
    readonly lock?: string | undefined;
    /** The machine that answered, as a list of zero or one items. Do not log it. */
    readonly via?: readonly Connection[];
    /** The response body for each of `Query.paths`, in the same order; absent if no path was read. */
    readonly bodies?: readonly (string | undefined)[];
}

/** What to read besides the record of the state. */
export interface Query {
    readonly withVolumes?: boolean;
    /** Kubernetes API paths to GET. The responses are returned in `LiveCluster.bodies`. */
    readonly paths?: readonly string[];
}

export interface LiveClusterArgs extends Query {
    /** The machines to query, in groups. A group is tried only if no earlier group reached the API. */
    readonly groups: readonly (readonly Connection[])[];
    readonly kubeconfig: string;
}

/** Reads the cluster over SSH, and changes nothing. */
export async function readLiveCluster(
    { groups, kubeconfig, withVolumes = false, paths = [] }: LiveClusterArgs,
    opts: pulumi.InvokeOptions,
): Promise<LiveCluster> {
    const values = { NODE: "the cluster", KUBECONFIG_TEXT: kubeconfig, WITH_VOLUMES: withVolumes, API_PATHS: paths };
    let best = parseLiveCluster("");
    for (const group of groups) {
        const answers = group.map(async (machine): Promise<LiveCluster> => ({
            ...parseLiveCluster(await askMachine(machine, readCluster, values, opts)),
            via: [machine],
        }));
        best = (await Promise.all(answers)).reduce(moreConclusive, best);
        if (best.api === "live") {
            break;
        }
    }
    return best;
}

function moreConclusive(one: LiveCluster, other: LiveCluster): LiveCluster {
    const better = verdicts.indexOf(other.api) < verdicts.indexOf(one.api) ? other : one;
    return { ...better, lock: one.lock ?? other.lock };
}

/** Parses the output of read-cluster.sh, and ignores other lines such as login banners. */
export function parseLiveCluster(output: string): LiveCluster {
    const api = verdicts.find((verdict) => output.split("\n").includes(`api ${verdict}`)) ?? "unreachable";
    const rows = (pattern: RegExp): string[][] =>
        api === "live" ? [...output.matchAll(pattern)].map((match) => match.slice(1)) : [];
    // The cast is safe because the JSON comes from the Kubernetes API.
    const textMap = (json: string): Record<string, string> => JSON.parse(json) as Record<string, string>;
    const bodies: (string | undefined)[] = [];
    for (const [index, line = ""] of rows(/^path (\d+) (.*)$/gm)) {
        bodies[Number(index)] = `${bodies[Number(index)] ?? ""}${line}\n`;
    }
    return {
        api,
        ...(bodies.length === 0 ? {} : { bodies }),
        record: rows(/^record (\{.*)$/gm).map(([json = ""]) => textMap(json))[0],
        version: rows(/^version (\d+)$/gm)[0]?.[0],
        lock: /^lock (\d+-[0-9a-f]+)$/m.exec(output)?.[1],
        volumes: rows(/^volume (\{.*)$/gm).map(([json = ""]) => JSON.parse(json) as VolumeSpec),
        nodes: Object.fromEntries(rows(/^node (\S+) (\{.*)$/gm).map(([name = "", json = ""]) => [name, textMap(json)])),
        mounts: rows(/^pod (\S+) (\S+) (\S.*)$/gm).flatMap(([node = "", namespace = "", claims = ""]) =>
            claims.split(" ").map((claim) => ({ node, claim: `${namespace}/${claim}` })),
        ),
    };
}
