import { createHmac } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import type { ClusterConfig } from "../../config/clusterConfig";
import { defaults } from "../../config/defaults";
import type { ClusterFacts } from "./clusterFacts";

/**
 * Config keys that `configDigest` does not hash, because they control an operation instead of describing the cluster.
 * `replace` and `restoreFrom` still affect the hash indirectly: it covers how often each machine was replaced, and
 * which etcd snapshot was last restored.
 */
const ignored: readonly string[] = [
    "replace",
    "restoreFrom",
    "restoreFromCluster",
    "confirmDeletion",
    "deletionProtection",
    "etcdSnapshotsReadLogin",
] satisfies (keyof ClusterConfig)[];

/**
 * Hashes the configuration, to detect changes. Uses an HMAC so that passwords cannot be guessed from the hash.
 * Default values are left out, so that a config key added by a new pulumi-kubeadm version does not change the hash.
 * Pass `releases` to also hash the files listed in the config keys `charts` and `manifests`.
 */
export function configDigest(
    config: ClusterConfig,
    { generations, restore }: Pick<ClusterFacts, "generations" | "restore">,
    secret: string,
    releases: readonly object[] = [],
): string {
    const unset = new Map<string, unknown>(Object.entries(defaults));
    const given = Object.entries(config).filter(
        ([key, value]) => !ignored.includes(key) && !isDeepStrictEqual(value, unset.get(key)),
    );
    const text = JSON.stringify([Object.fromEntries(given), generations, restore.origin, ...releases], sortKeys);
    return createHmac("sha256", secret).update(text).digest("hex").slice(0, 16);
}

function sortKeys(_key: string, value: unknown): unknown {
    return typeof value === "object" && value !== null && !Array.isArray(value)
        ? Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)))
        : value;
}
