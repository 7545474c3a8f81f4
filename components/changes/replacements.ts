import { admin, loadBalancer } from "../../base/machinesInFront";
import type { PlatformChanges } from "../platforms/platformDefinition";
import { platforms } from "../platforms/platforms";
import { peerRules } from "./adminMachine";
import type { ClusterFacts, Replacements } from "./clusterFacts";
import { etcdMembers, isRestored, namesOf, type RestoredCluster } from "./restores";

/**
 * Counts how often each machine has been replaced. The count rises when a name is newly added to the config key
 * `replace`. To replace a machine again, the user removes its name in one update and adds it back in the next.
 */
export function generationsAfter(
    before: Replacements,
    after: Pick<Replacements, "replace"> & { readonly nodes: readonly string[] },
): Record<string, number> {
    // Compare with the last completed update, so that retrying a failed update does not replace a machine twice.
    const requested = after.replace.filter((name) => !before.replace.includes(name));
    const generations = after.nodes.map(
        (name) => [name, (before.generations[name] ?? 0) + (requested.includes(name) ? 1 : 0)] as const,
    );
    return Object.fromEntries(generations.filter(([, generation]) => generation > 0));
}

/** The nodes whose machine is replaced in this `pulumi up`. */
export function replacedNodes(before: Machines, after: Machines): string[] {
    const requested = Object.keys(after.generations).filter(
        (name) => after.generations[name] !== before.generations[name],
    );
    return [...new Set([...requested, ...movedNodes(before, after), ...resizedNodes(before, after)])];
}

/** The nodes that the configuration assigns to a different machine. */
export function movedNodes({ machines: before = {} }: Machines, { machines: after = {} }: Machines): string[] {
    return changed(before, after);
}

/** The nodes whose machine size changes. */
export function resizedNodes({ sizes: before = {} }: Machines, { sizes: after = {} }: Machines): string[] {
    return changed(before, after);
}

function changed(before: Readonly<Record<string, string>>, after: Readonly<Record<string, string>>): string[] {
    return Object.keys(after).filter((name) => name in before && after[name] !== before[name]);
}

/**
 * Lists the requested changes that are forbidden while rotating keys or adopting an existing cluster. Each entry is a
 * phrase for an error message, such as "an upgrade" or "a restore".
 */
export function machineChanges(before: Cluster, after: Cluster, ignored: readonly string[] = []): string[] {
    const names = (cluster: Cluster): string[] => [...namesOf(cluster), ...Object.keys(cluster.machines ?? {})];
    const only = (one: Cluster, other: Cluster): string[] => {
        const others = new Set(names(other));
        return names(one).filter((name) => !others.has(name));
    };
    const all = [...only(before, after), ...only(after, before), ...replacedNodes(before, after)];
    const machines = new Set(all.filter((name) => !ignored.includes(name)));
    return [
        ...(before.kubernetesVersion === after.kubernetesVersion ? [] : ["an upgrade"]),
        ...(isRestored(before, after) ? ["a restore"] : []),
        ...(machines.size === 0 ? [] : [`adding, removing or replacing machines (${[...machines].join(", ")})`]),
    ];
}

/** Asks the platform (such as AWS) how changes to its own settings affect the running cluster. */
export function platformChanges(before: Cluster, after: Cluster): PlatformChanges {
    return platforms[after.platform].changes(before, after, replacedNodes(before, after));
}

/** The nodes that move to a machine with a different address. */
export function readdressedNodes(before: Machines, after: Machines): string[] {
    return movedNodes(before, after).filter(
        (name) => addressOf(before.machines?.[name]) !== addressOf(after.machines?.[name]),
    );
}

/** Nodes whose server was rebuilt or reinstalled at the same address. */
export function rebuiltNodes(before: Machines, after: Machines): string[] {
    const readdressed = readdressedNodes(before, after);
    return movedNodes(before, after).filter((name) => !readdressed.includes(name));
}

type Machines = Pick<Replacements, "generations" | "machines" | "sizes">;

function addressOf(machine = ""): string {
    return machine.replace(/ .*/, "");
}

/** The fields of `ClusterFacts` that are needed to validate machine replacements. */
type Cluster = RestoredCluster &
    Pick<
        ClusterFacts,
        keyof Replacements | "platform" | "adminLogin" | "peerLogins" | "hostKeys" | "localLoadBalancers"
    >;

/** Reasons to refuse the machine replacements of this `pulumi up`, each with a safe alternative. */
export function replacementRules(before: Cluster, after: Cluster): string[] {
    // A restore rebuilds every machine and takes the data from the snapshot, so most rules do not apply.
    const rules = isRestored(before, after)
        ? [swapRules]
        : [lossRules, quorumRules, adminRules, memberRules, swapRules];
    return rules.flatMap((rule) => rule(before, after));
}

/**
 * Refuses more replacements than Pulumi's --parallel limit, to prevent a deadlock. Node removals that wait for their
 * turn would occupy every parallel slot, so no new node could be created.
 */
export function parallelismRules(before: Cluster, after: Cluster, parallelism: number): string[] {
    const { surges } = platforms[after.platform];
    // Count the machines that leave before their replacement joins. On platforms that surge, only etcd members do.
    const { length } = replacedNodes(before, after).filter((name) => !surges || after.etcdNodes.includes(name));
    return length <= parallelism || isRestored(before, after)
        ? []
        : [
              `${length} node replacements would deadlock, because Pulumi runs only ${parallelism} operations in parallel; ` +
                  `put PULUMI_PARALLEL=${length + 1} in front of the command`,
          ];
}

function lossRules(before: Cluster, after: Cluster): string[] {
    const requested = replacedNodes(before, after);
    const [moved, resized] = [movedNodes(before, after), resizedNodes(before, after)];
    const keyOf = (name: string): string =>
        moved.includes(name) ? "hosts" : resized.includes(name) ? platforms[after.platform].sizeKey : "replace";
    // Refuse to replace machines during an upgrade, except lost ones: a lost machine would block the upgrade forever.
    // A machine counts as lost if the user points its `hosts` entry at another server and adds its name to `replace`.
    const isLost = (name: string): boolean =>
        moved.includes(name) && after.replace.includes(name) && !before.replace.includes(name);
    const blocked = requested.filter((name) => !isLost(name));
    const [only = "", ...others] = before.controlPlaneNodes;
    const [onlyMember = "", ...otherMembers] = before.etcdNodes;
    return [
        ...(others.length === 0 && requested.includes(only)
            ? [
                  `${keyOf(only)}: ${only} is the only control plane, so no other machine ` +
                      `${onlyMember === "" ? "holds the cluster's data" : "serves the Kubernetes API"}; ` +
                      "set controlPlaneNodes to 3 first, and replace the machine in a second update",
              ]
            : []),
        ...(otherMembers.length === 0 && requested.includes(onlyMember)
            ? [
                  `${keyOf(onlyMember)}: ${onlyMember} is the only member of etcd, so no other machine holds the cluster's data; ` +
                      "set etcdNodes to 3 first, and replace the machine in a second update",
              ]
            : []),
        ...(blocked.length > 0 && before.kubernetesVersion !== after.kubernetesVersion
            ? [
                  `${keyOf(blocked[0] ?? "")}: an upgrade and node replacements (${blocked.join(", ")}) cannot be combined in one update; ` +
                      "upgrade first, then replace the nodes" +
                      (moved.length === 0
                          ? ""
                          : '; to replace a lost machine during the upgrade anyway, change its "hosts" entry and add its name to the "replace" list'),
              ]
            : []),
    ];
}

/**
 * Refuses an update if the servers of at least half of the etcd members are reinstalled. Such members lose their data
 * before they can leave etcd, so etcd would lose quorum.
 */
function quorumRules(before: Cluster, after: Cluster): string[] {
    const members = etcdMembers(before);
    const rebuilt = rebuiltNodes(before, after).filter((name) => members.includes(name));
    // A single member passes here, because `lossRules` already refuses to replace the only etcd member.
    return members.length === 1 || rebuilt.length * 2 < members.length
        ? []
        : [
              `hosts: ${rebuilt.length} of ${members.length} etcd members would lose their disks (${rebuilt.join(", ")}), and etcd would lose quorum; ` +
                  "rebuild only one server per update; if the disks are already gone, set restoreFrom to the latest snapshot",
          ];
}

/**
 * Refuses to remove or replace nodes in an update that changes the machine on which kubectl runs. Draining the nodes
 * would fail, because Pulumi deletes a resource with its old inputs, including the old SSH connection.
 */
function adminRules(before: Cluster, after: Cluster): string[] {
    const machine = changedAdmin(before, after);
    const replaced = replacedNodes(before, after);
    const stay = namesOf(after).filter((name) => !replaced.includes(name));
    const leaving = namesOf(before).filter((name) => !stay.includes(name));
    return machine === undefined || leaving.length === 0
        ? peerRules(before, after, leaving)
        : [
              `${machine} cannot be replaced or have its SSH login changed in an update that removes nodes (${leaving.join(", ")}), ` +
                  "because the removal runs kubectl on that machine; update the machine first, and remove the nodes afterwards",
          ];
}

/**
 * Detects that the machine on which kubectl runs is replaced or gets a new SSH login. Returns the start of the error
 * message, such as "awsBastion: the bastion", or undefined if nothing changes.
 */
function changedAdmin(before: Cluster, after: Cluster): string | undefined {
    if (before.localLoadBalancers !== after.localLoadBalancers) {
        return `localLoadBalancers: ${loadBalancer}`;
    }
    const machine = [loadBalancer, admin].find((name) => before.machines?.[name] !== undefined);
    const { adminLogin = after.adminLogin } = before;
    const isSame =
        machine === undefined ||
        (before.machines?.[machine] === after.machines?.[machine] &&
            before.hostKeys?.[machine] === after.hostKeys?.[machine]);
    if (isSame && adminLogin === after.adminLogin) {
        return undefined;
    }
    return machine === undefined ? "awsBastion: the bastion" : `hosts: ${machine}`;
}

/**
 * Refuses to replace an etcd member unless some other member stays up and keeps its address. Otherwise the API servers
 * could not find etcd, because they know only the old addresses.
 */
function memberRules(before: Cluster, after: Cluster): string[] {
    const replaced = replacedNodes(before, after).filter((name) => before.etcdNodes.includes(name));
    const moved = readdressedNodes(before, after);
    const found = before.etcdNodes.filter((name) => after.etcdNodes.includes(name) && !moved.includes(name));
    const isFound = found.length > 1 || found.some((name) => !replaced.includes(name));
    // A single member passes here, because `lossRules` already reports replacing the only etcd member.
    return replaced.length === 0 || before.etcdNodes.length === 1 || isFound
        ? []
        : [
              `etcdNodes: no other etcd member would keep running at its current address while ${replaced.join(", ")} ` +
                  `${replaced.length === 1 ? "is replaced" : "are replaced"}; ` +
                  "change one member first, and the others in a second update",
          ];
}

function swapRules(before: Machines, after: Machines): string[] {
    return swappedMachines(before, after).map(
        ([name, other]) =>
            `hosts: ${name} cannot take over the machine of ${other} until an update has reset it; ` +
            `first run an update that removes or moves ${other}, then assign the freed machine to ${name}`,
    );
}

/** Finds the `hosts` entries that now use the former address of another entry. Returns [entry, other entry] names. */
function swappedMachines({ machines: before = {} }: Machines, { machines: after = {} }: Machines): [string, string][] {
    return Object.keys(after).flatMap((name) => {
        const other = Object.keys(before).find((each) => addressOf(before[each]) === addressOf(after[name]));
        return other === undefined || other === name ? [] : [[name, other] satisfies [string, string]];
    });
}
