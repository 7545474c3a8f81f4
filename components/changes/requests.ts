/*
 * A request names something that an update does to machines: "add worker-3", "replace worker-1", "remove gpu" or
 * "restore <snapshot>". The stack remembers the destructive ones, because an old stack file can bring them back.
 * "reset worker-1" marks a machine that an unfinished update has set up, and that a later attempt resets again.
 */
import { poolOfName } from "../../config/pools";
import { type ClusterFacts, knownNodes } from "./clusterFacts";
import { replacedNodes } from "./replacements";
import { isRestored, namesOf, type Restore } from "./restores";

/** The requests of an update. */
export function requestsOf(before: ClusterFacts, after: ClusterFacts): string[] {
    const [existing, remaining] = [removable(before), removable(after)];
    return [
        ...(isRestored(before, after) ? restoreRequests(after.restore) : []),
        ...knownNodes(after).flatMap((name) => (existing.has(name) ? [] : `add ${name}`)),
        ...replacedNodes(before, after).map((name) => `replace ${name}`),
        ...[...existing].flatMap((name) => (remaining.has(name) ? [] : `remove ${name}`)),
    ];
}

/** A snapshot counts by its path and by its checksum, so that neither a copied nor an overwritten file looks new. */
export function restoreRequests({ origin }: Restore): string[] {
    return (/^\d+: (.*), (sha256 \w+)$/s.exec(origin) ?? []).slice(1).map((snapshot) => `restore ${snapshot}`);
}

/** The destructive requests that a cluster has carried out, followed by those among `more`. */
export function carriedOut(facts: ClusterFacts, more: readonly string[] = []): string[] {
    const all = [...(facts.carriedOut ?? inferredRequests(facts)), ...more];
    return [...new Set(all.filter((request) => /^(replace|remove|restore) /.test(request)))];
}

/** What facts without `carriedOut`, such as those of 0.2.0, reveal about earlier requests. */
function inferredRequests(facts: ClusterFacts): string[] {
    const { restore, generations, confirmed = [], clusterName, keys = {} } = facts;
    const existing = new Set([...removable(facts), clusterName, ...Object.keys(keys)]);
    return [
        ...restoreRequests(restore),
        ...Object.keys(generations).map((name) => `replace ${name}`),
        ...confirmed.flatMap((name) => (existing.has(name) ? [] : `remove ${name}`)),
    ];
}

/** The names of the pools that have workers or can have some. */
export function workerPools({ workerNodes, autoscalingPools }: ClusterFacts): string[] {
    return [...new Set([...workerNodes.map(poolOfName), ...autoscalingPools])];
}

function removable(facts: ClusterFacts): Set<string> {
    return new Set([...namesOf(facts), ...workerPools(facts)]);
}
