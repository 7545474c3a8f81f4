import { type Effect, effectOn, instanceRefreshText } from "../../config/effects";
import { dataLoss } from "./dataLoss";

const prefix = "instances of ";

/** The text that a preview shows in place of node names for autoscaling pools, such as "instances of gpu, spot". */
export function instancesOf(pools: readonly string[]): string[] {
    return pools.length === 0 ? [] : [prefix + pools.join(", ")];
}

/** Extracts the pool names from a line of the preview: "instances of gpu, spot" yields ["gpu", "spot"]. */
export function affectedPools({ nodes }: Effect): string[] {
    return nodes.filter((text) => text.startsWith(prefix)).flatMap((text) => text.slice(prefix.length).split(", "));
}

/** Returns the preview line saying that AWS replaces all instances of the autoscaling `pools`. */
export function instanceRefresh(pools: readonly string[], cause: string, text = instanceRefreshText): Effect[] {
    return effectOn(instancesOf(pools), { text, ...dataLoss("worker", "deleted") }, cause);
}
