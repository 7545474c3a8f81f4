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
    /** The current SSH host keys, by machine name. Lists only keys that changed after the machine was added. */
    readonly hostKeys?: Readonly<Record<string, string>>;
}

/**
 * Stands in for a host's `identity` setting (such as a VM id) while a preview does not know the value. The machine then
 * counts as replaced, because Pulumi is probably about to create or rebuild it.
 */
export const pendingIdentity = "known-by-the-update";

/**
 * Detects whether an entry of `hosts` still refers to the same machine as in the last `pulumi up`. Returns:
 * - "other" for a different machine: the address or the `identity` setting (such as a VM id) has changed;
 * - "new-key" if only the SSH host key has changed. The caller must log in to check for a reinstall;
 * - "same" otherwise.
 */
export function compareHost(
    before: MachineIdentities,
    name: string,
    { address, hostKey, identity }: HostSettings,
): "same" | "new-key" | "other" {
    const known = before.identities?.[name];
    // The machine counts as rebuilt if `identity` is not known yet, or if its old and new values are both set and
    // differ.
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
 * Returns an id for each machine, to be saved in the stack outputs. The id changes only when the machine is replaced.
 *
 * @param rekeyed The machines that got a new SSH host key without being reinstalled. They keep their ids.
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
        // Keep the saved id, or build a new one such as "10.0.0.11 ssh-ed25519 AAAA...".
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
 * Returns the SSH connection to a machine in the config key `hosts`. Returns undefined if the machine is not listed, or
 * if Pulumi has yet to create or rebuild the machine or its bastion.
 */
export function configuredConnection(config: ClusterConfig, name: string): Connection | undefined {
    const { hosts, hostsKey: privateKey, hostsJumpHost: jumpHost, hostsBastion: bastion = name } = config;
    const settings = hosts[name];
    if (settings === undefined || settings.identity === pendingIdentity) {
        return undefined;
    }
    const { address, host = address, port, user, hostKey } = settings;
    const key = privateKey === undefined ? {} : { privateKey };
    const direct = { host, ...(port === undefined ? {} : { port }), user, hostKey, ...key };
    if (bastion === name) {
        return jumpHost === undefined ? direct : { ...direct, proxy: { ...jumpHost, ...key } };
    }
    const proxy = configuredConnection(config, bastion);
    return proxy === undefined ? undefined : { ...direct, proxy };
}
