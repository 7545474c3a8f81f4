import { objectOf } from "./objects";
import {
    type ExtraArgs,
    extraArgs,
    host,
    labelMap,
    type Labels,
    mapOf,
    type Reader,
    taintList,
    withExample,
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

/** The fields that a node and a pool have in common. */
export const nodeFields = {
    labels: withExample(labelMap, "{disk: ssd}"),
    taints: withExample(taintList, "[example.com/gpu=true:NoSchedule]"),
    kubeletExtraArgs: withExample(extraArgs, "{max-pods: 200}"),
};

/** Parses the config key `nodes`, which maps machine names to their settings. */
export const nodeSettingsMap: Reader<Readonly<Record<string, NodeSettings>>> = mapOf(
    objectOf("a node has", { name: host, ...nodeFields }),
);
