import { admin, loadBalancer } from "../base/machinesInFront";
import type { PlatformChanges, PlatformFacts } from "../components/platforms/platformDefinition";
import { platforms } from "../components/platforms/platforms";
import type { ClusterFacts } from "./clusterFacts";
import { isRestored, namesOf, type RestoredCluster } from "./restores";

/** What a stack remembers of the key `replace`. */
export interface Replacements extends Pick<PlatformFacts, "machines" | "sizes"> {
    /** The list as it was. */
    readonly replace: readonly string[];
    /** How often each node got another machine through it, by name; never where a name is missing. */
    readonly generations: Readonly<Record<string, number>>;
}

/**
 * The generation of each machine: one more for a name that is new in the list, also for a node that no completed update
 * had. A name that stays in the list, or leaves it, changes nothing. Until an update is completed, `before` stays as
 * it was, and so does the answer.
 */
export function generationsAfter(
    before: Replacements,
    after: Pick<Replacements, "replace"> & { readonly nodes: readonly string[] },
): Record<string, number> {
    const asked = after.replace.filter((name) => !before.replace.includes(name));
    const generations = after.nodes.map(
        (name) => [name, (before.generations[name] ?? 0) + (asked.includes(name) ? 1 : 0)] as const,
    );
    return Object.fromEntries(generations.filter(([, generation]) => generation > 0));
}

/** Nodes that get another machine in this update. */
export function replacedNodes(before: Machines, after: Machines): string[] {
    const asked = Object.keys(after.generations).filter((name) => after.generations[name] !== before.generations[name]);
    return [...new Set([...asked, ...movedNodes(before, after), ...resizedNodes(before, after)])];
}

/** Those of them that the configuration gives to a machine other than before. */
export function movedNodes({ machines: before = {} }: Machines, { machines: after = {} }: Machines): string[] {
    return changed(before, after);
}

/** Those of them whose machines are to have another size. */
export function resizedNodes({ sizes: before = {} }: Machines, { sizes: after = {} }: Machines): string[] {
    return changed(before, after);
}

function changed(before: Readonly<Record<string, string>>, after: Readonly<Record<string, string>>): string[] {
    return Object.keys(after).filter((name) => name in before && after[name] !== before[name]);
}

/** What the platform's own settings mean for the cluster when they change. */
export function platformChanges(before: Cluster, after: Cluster): PlatformChanges {
    return platforms[after.platform].changes(before, after, replacedNodes(before, after));
}

/** Those of them that are reached at another address then. */
export function readdressedNodes(before: Machines, after: Machines): string[] {
    return movedNodes(before, after).filter(
        (name) => addressOf(before.machines?.[name]) !== addressOf(after.machines?.[name]),
    );
}

type Machines = Pick<Replacements, "generations" | "machines" | "sizes">;

function addressOf(machine = ""): string {
    return machine.replace(/ .*/, "");
}

/** What the rules need to know of a cluster. */
type Cluster = RestoredCluster &
    Pick<ClusterFacts, keyof Replacements | "platform" | "adminLogin" | "localLoadBalancers">;

/** Why nodes must not get another machine in this update, each with the safe way. */
export function replacementRules(before: Cluster, after: Cluster): string[] {
    // A restore makes every machine anew, and its data come from the snapshot.
    const rules = isRestored(before, after) ? [swapRules] : [lossRules, adminRules, memberRules, swapRules];
    return rules.flatMap((rule) => rule(before, after));
}

/**
 * Why the engine cannot give so many nodes other machines in one update. Each that leaves first takes one of its steps while it
 * waits for its turn, and the one whose turn it is needs another.
 */
export function engineRules(before: Cluster, after: Cluster, stepsAtOnce: number): string[] {
    const { surges } = platforms[after.platform];
    // Where others come first, members of etcd leave before them all the same.
    const { length } = replacedNodes(before, after).filter((name) => !surges || after.etcdNodes.includes(name));
    return length <= stepsAtOnce || isRestored(before, after)
        ? []
        : [
              `${length} nodes are to get other machines and wait for each other, but the engine takes ${stepsAtOnce} steps at a time; ` +
                  `put PULUMI_PARALLEL=${length + 1} in front of the command`,
          ];
}

function lossRules(before: Cluster, after: Cluster): string[] {
    const asked = replacedNodes(before, after);
    const [moved, resized] = [movedNodes(before, after), resizedNodes(before, after)];
    const keyOf = (name: string): string =>
        moved.includes(name) ? "hosts" : resized.includes(name) ? platforms[after.platform].sizeKey : "replace";
    // A machine that is lost in the middle of an upgrade keeps that from its end until there is another one.
    const isLost = (name: string): boolean =>
        moved.includes(name) && after.replace.includes(name) && !before.replace.includes(name);
    const early = asked.filter((name) => !isLost(name));
    const [only = "", ...others] = before.controlPlaneNodes;
    const [onlyMember = "", ...otherMembers] = before.etcdNodes;
    return [
        ...(others.length === 0 && asked.includes(only)
            ? [
                  `${keyOf(only)}: ${only} is the only control plane and alone ` +
                      `${onlyMember === "" ? "holds the cluster's data" : "serves its API"}; ` +
                      "set controlPlaneNodes to 3 first, and replace it in a second update",
              ]
            : []),
        ...(otherMembers.length === 0 && asked.includes(onlyMember)
            ? [
                  `${keyOf(onlyMember)}: ${onlyMember} is the only member of etcd and alone holds the cluster's data; ` +
                      "set etcdNodes to 3 first, and replace it in a second update",
              ]
            : []),
        ...(early.length > 0 && before.kubernetesVersion !== after.kubernetesVersion
            ? [
                  `${keyOf(early[0] ?? "")}: an upgrade and other machines for nodes (${early.join(", ")}) cannot be one update; ` +
                      "upgrade first, then replace them" +
                      (moved.length === 0 ? "" : "; one that was lost during this upgrade goes into replace as well"),
              ]
            : []),
    ];
}

/** Evictions run on the machine that did them so far, by the login of that time; another machine is cleared before. */
function adminRules(before: Cluster, after: Cluster): string[] {
    const machine = changedAdmin(before, after);
    const replaced = replacedNodes(before, after);
    const stay = namesOf(after).filter((name) => !replaced.includes(name));
    const leaving = namesOf(before).filter((name) => !stay.includes(name));
    return machine === undefined || leaving.length === 0
        ? []
        : [
              `${machine} cannot be another machine, or have another login, in the update in which nodes leave (${leaving.join(", ")}), ` +
                  "for it takes them out; change it alone first, and the nodes in a second update",
          ];
}

/** "key: machine", if the admin machine or its login is another one. */
function changedAdmin(before: Cluster, after: Cluster): string | undefined {
    if (before.localLoadBalancers !== after.localLoadBalancers) {
        return `localLoadBalancers: ${loadBalancer}`;
    }
    const machine = [loadBalancer, admin].find((name) => before.machines?.[name] !== undefined);
    const { adminLogin = after.adminLogin } = before;
    const isSame = machine === undefined || before.machines?.[machine] === after.machines?.[machine];
    if (isSame && adminLogin === after.adminLogin) {
        return undefined;
    }
    return machine === undefined ? "awsBastion: the bastion" : `hosts: ${machine}`;
}

/** While a member is another machine, one that lives must be where the others and API servers are told that it is. */
function memberRules(before: Cluster, after: Cluster): string[] {
    const replaced = replacedNodes(before, after).filter((name) => before.etcdNodes.includes(name));
    const moved = readdressedNodes(before, after);
    const found = before.etcdNodes.filter((name) => after.etcdNodes.includes(name) && !moved.includes(name));
    const isFound = found.length > 1 || found.some((name) => !replaced.includes(name));
    // Another machine for the only member is refused for its data.
    return replaced.length === 0 || before.etcdNodes.length === 1 || isFound
        ? []
        : [
              `etcdNodes: no member of etcd stays where it is while ${replaced.join(", ")} ` +
                  `${replaced.length === 1 ? "gets another machine" : "get other machines"}; ` +
                  "change one member first, and the others in a second update",
          ];
}

function swapRules(before: Machines, after: Machines): string[] {
    return swappedMachines(before, after).map(
        ([name, other]) =>
            `hosts: ${name} cannot have the machine of ${other} before that was cleared; ` +
            `give ${other} another one, or take it out, and give its machine to ${name} in a second update`,
    );
}

/** Names that get a machine which had another name, and that name. */
function swappedMachines({ machines: before = {} }: Machines, { machines: after = {} }: Machines): [string, string][] {
    return Object.keys(after).flatMap((name) => {
        const other = Object.keys(before).find((each) => addressOf(before[each]) === addressOf(after[name]));
        return other === undefined || other === name ? [] : [[name, other] satisfies [string, string]];
    });
}
