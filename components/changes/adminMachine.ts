/* Rules for clusters whose control planes do the work of the admin machine (ADR 42). */
import { admin, loadBalancer } from "../../base/machinesInFront";
import { hostKeyOf } from "../platforms/hosts/identity";
import type { ClusterFacts } from "./clusterFacts";

/**
 * Refuses to give a cluster its first admin machine, or to take its last. Its `admit` steps would change their type,
 * and deleting the old ones removes all nodes. `urns` are those of the state, so an unfinished first update counts too.
 */
export function adminMachineRules(urns: readonly string[], { peerLogins }: Pick<ClusterFacts, "peerLogins">): string[] {
    const has = (kind: string): boolean =>
        urns.some((urn) => new RegExp(`kubeadm:index:.*\\$command:${kind}:Command::.*-admit$`).test(urn));
    if (peerLogins !== undefined && has("remote")) {
        return [
            `hosts: this cluster was created with a machine that runs kubectl, and must keep one; restore the entry ${loadBalancer} or ${admin}`,
        ];
    }
    return peerLogins === undefined && has("local")
        ? [
              `hosts: this cluster runs kubectl on its control planes, so ${loadBalancer} and ${admin} cannot be added; remove the entry`,
          ]
        : [];
}

type Logins = Pick<ClusterFacts, "peerLogins" | "machines" | "hostKeys" | "controlPlaneNodes" | "etcdNodes">;

/** Pulumi removes the machines in `leaving` with the logins of the previous update, so one of those must still work. */
export function peerRules(before: Logins, after: Logins, leaving: readonly string[]): string[] {
    if (before.peerLogins === undefined || after.peerLogins === undefined) {
        return [];
    }
    const loginIn = (facts: Logins, name: string): string =>
        [facts.peerLogins?.[name], facts.machines?.[name], hostKeyOf(facts, name)].join();
    const groups = [
        { peers: before.controlPlaneNodes, removed: leaving.filter((name) => !before.etcdNodes.includes(name)) },
        { peers: before.etcdNodes, removed: leaving.filter((name) => before.etcdNodes.includes(name)) },
    ];
    return (
        groups
            // Another rule refuses to replace the only member of a group.
            .filter(({ peers, removed }) => removed.some((name) => peers.join() !== name))
            .filter(({ peers }) => peers.every((name) => loginIn(before, name) !== loginIn(after, name)))
            .map(
                ({ peers, removed }) =>
                    `hosts: one of ${peers.join(", ")} must keep its machine, SSH login and jump host in an update that removes or replaces ${removed.join(", ")}, ` +
                    "because the removal runs there; split the change into two updates",
            )
    );
}
