import type { ClusterConfig } from "../../../config/clusterConfig";
import type { Connection } from "../../machine/machine";
import type { PlatformFacts } from "../platformDefinition";
import { usedHosts } from "./rules";
import type { HostSettings } from "./settings";

/** Values saved in the stack outputs so that the next `pulumi up` can detect a replaced or reinstalled machine. */
export interface MachineIdentities extends Pick<PlatformFacts, "machines"> {
    /**
     * Each host's optional `identity` setting as of the last `pulumi up`. The user sets it to a value that changes when
     * the server is rebuilt, such as the server id plus the image id.
     */
    readonly identities?: Readonly<Record<string, string>>;
    /** The current host key of each machine whose key has changed since the machine was added to the cluster. */
    readonly hostKeys?: Readonly<Record<string, string>>;
}

/**
 * A placeholder for a host's `identity` field when the value is not yet known during a preview. The preview then
 * assumes that the server will be rebuilt.
 */
export const pendingIdentity = "known-by-the-update";

/**
 * Compares a host's settings with those of the last `pulumi up`, to detect a replaced machine. Returns:
 * - `other` if `address` or `identity` has a new value (adding or removing `identity` does not count);
 * - `new-key` if only the SSH host key differs; the caller must log in to see whether the machine was reinstalled;
 * - `same` otherwise.
 */
export function compareHost(
    before: MachineIdentities,
    name: string,
    { address, hostKey, identity }: HostSettings,
): "same" | "new-key" | "other" {
    const known = before.identities?.[name];
    const isRebuilt = identity === pendingIdentity || (known !== undefined && (identity ?? known) !== known);
    if (isRebuilt || before.machines?.[name]?.split(" ")[0] !== address) {
        return "other";
    }
    return hostKeyOf(before, name) === hostKey ? "same" : "new-key";
}

/** A machine's SSH host key, as saved in the stack outputs. */
export function hostKeyOf({ machines, hostKeys }: MachineIdentities, name: string): string | undefined {
    return hostKeys?.[name] ?? machines?.[name]?.split(" ").slice(1, 3).join(" ");
}

/**
 * Computes the machine ids to save in the stack outputs. An id consists of the `address`, `hostKey` and `identity` that
 * the machine had when it was added, and changes only when the machine is replaced. `rekeyed` lists machines that got a
 * new SSH host key without being reinstalled; they keep their ids.
 */
export function machineIdentities(
    config: ClusterConfig,
    before: MachineIdentities = {},
    rekeyed: readonly string[] = [],
): MachineIdentities {
    const machines: Record<string, string> = {};
    const identities: Record<string, string> = {};
    const hostKeys: Record<string, string> = {};
    for (const [name, host] of usedHosts(config)) {
        const kept = rekeyed.includes(name) || compareHost(before, name, host) === "same" ? before : {};
        const identity = host.identity ?? kept.identities?.[name];
        machines[name] = kept.machines?.[name] ?? [host.address, host.hostKey, identity ?? []].flat().join(" ");
        if (identity !== undefined) {
            identities[name] = identity;
        }
        if (hostKeyOf({ machines }, name) !== host.hostKey) {
            hostKeys[name] = host.hostKey;
        }
    }
    return {
        machines,
        ...(Object.keys(identities).length === 0 ? {} : { identities }),
        ...(Object.keys(hostKeys).length === 0 ? {} : { hostKeys }),
    };
}

/**
 * The SSH connection to a machine in `hosts`. Undefined if the machine is not listed. Also undefined while previewing
 * an update that will create or rebuild the machine or its bastion.
 */
export function configuredConnection(config: ClusterConfig, name: string): Connection | undefined {
    const { hosts, hostsKey: privateKey, hostsBastion: bastion = name } = config;
    const settings = hosts[name];
    if (settings === undefined || settings.identity === pendingIdentity) {
        return undefined;
    }
    const { address, host = address, port, user, hostKey } = settings;
    const key = privateKey === undefined ? {} : { privateKey };
    const direct = { host, ...(port === undefined ? {} : { port }), user, hostKey, ...key };
    if (bastion === name) {
        return direct;
    }
    const proxy = configuredConnection(config, bastion);
    return proxy === undefined ? undefined : { ...direct, proxy };
}
