import {
    type ExtraArgs,
    extraArgs,
    host,
    labelMap,
    type Labels,
    mapOf,
    mapWith,
    type Reader,
    readItem,
    taintList,
} from "./readers";

/** One entry of the config key `nodes`: the settings of a single node. */
export interface NodeSettings {
    /** The node's name in Kubernetes. @default the machine's name */
    readonly name?: string;
    readonly labels?: Labels;
    /** Taints, as "key=value:Effect" or "key:Effect". */
    readonly taints?: readonly string[];
    readonly kubeletExtraArgs?: ExtraArgs;
}

/** Parses the config key `nodes`, which maps machine names to their settings. */
export const nodeSettingsMap: Reader<Readonly<Record<string, NodeSettings>>> = mapOf((value) => {
    const fields = ["name", "labels", "taints", "kubeletExtraArgs"];
    const { name, labels, taints, kubeletExtraArgs: flags } = mapWith("a node has", fields, value);
    return {
        ...(name === undefined ? {} : { name: readItem("name", name, host) }),
        ...(labels === undefined ? {} : { labels: labelMap(labels) }),
        ...(taints === undefined ? {} : { taints: taintList(taints) }),
        ...(flags === undefined ? {} : { kubeletExtraArgs: readItem("kubeletExtraArgs", flags, extraArgs) }),
    };
});
