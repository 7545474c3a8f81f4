import type { EtcdMember } from "../../health/etcdMember";
import type { EtcdAction } from "./target";

export type Members = readonly (EtcdMember & { readonly name: string })[];

export interface Etcd {
    members(): Promise<Members>;
    act(member: string, action: EtcdAction): Promise<void>;
    pause(): Promise<void>;
}

const mostChecks = 30;

/** Compacts etcd, defragments its members one at a time with the leader last, and clears the NOSPACE alarm. */
export async function freeEtcd(etcd: Etcd): Promise<void> {
    const isLeader = ({ id, leaderId }: EtcdMember): number => Number(id === leaderId);
    const names = [...(await healthyMembers(etcd))]
        .sort((one, other) => isLeader(one) - isLeader(other))
        .map(({ name }) => name);
    const [first = ""] = names;
    await etcd.act(first, "compact");
    let members: Members = [];
    for (const name of names) {
        await etcd.act(name, "defragment");
        members = await healthyMembers(etcd);
    }
    if (members.some(({ sizeBytes, quotaBytes }) => sizeBytes >= quotaBytes)) {
        throw new Error(
            "etcd is still full; delete Kubernetes objects that you do not need, and run npm run repair again. Raise quota-backend-bytes in etcdExtraArgs only afterwards, because pulumi up fails while etcd is full",
        );
    }
    await etcd.act(first, "disarm");
}

/**
 * Waits until all etcd members are healthy, so that the quorum survives when one member pauses for defragmentation. A
 * NOSPACE alarm does not count as unhealthy.
 */
async function healthyMembers(etcd: Etcd): Promise<Members> {
    for (let check = 1; ; check += 1) {
        const members = await etcd.members();
        const problems = members.flatMap((member) =>
            problemsOf(member, members).map((text) => `${member.name}: ${text}`),
        );
        if (problems.length === 0) {
            return members;
        }
        if (check === mostChecks) {
            throw new Error(["etcd cannot be defragmented safely; fix these problems:", ...problems].join("\n  "));
        }
        await etcd.pause();
    }
}

function problemsOf({ problem, clusterId, alarms, members }: EtcdMember, all: Members): string[] {
    const hasSilentVoter = members.some(({ id, isLearner }) => !isLearner && !all.some((each) => each.id === id));
    return [
        ...(problem === "" ? [] : [problem]),
        // Any other alarm blocks the repair, because etcdctl would clear it together with NOSPACE.
        ...alarms.filter(({ name }) => name !== "NOSPACE").map(({ name }) => `etcd has an active ${name} alarm`),
        ...(all.some((each) => each.clusterId !== "" && clusterId !== "" && each.clusterId !== clusterId)
            ? ["the etcd members report different cluster IDs"]
            : []),
        ...(hasSilentVoter ? ["a voting member does not respond"] : []),
    ];
}
