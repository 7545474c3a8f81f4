import { askMember, type Member } from "./members";

const takeScript = "/usr/local/lib/pulumi-kubeadm/etcd-snapshot";
const uploadScript = "/usr/local/lib/pulumi-kubeadm/etcd-upload";
/**
 * A script that prints an etcd member's revision, even without a quorum. It extends PATH because sudo's PATH lacks
 * /usr/local/bin on some systems.
 */
const printRevision = `PATH=/usr/local/bin:$PATH; set -o allexport -o pipefail; source ${takeScript}.conf
etcdctl endpoint status --write-out fields | sed --quiet 's/^"Revision" : //p' | grep .
`;

/** Receives a line of progress. */
type Say = (line: string) => void;

/** A snapshot file on an etcd member's machine. */
export interface RemoteSnapshot {
    readonly member: Member;
    readonly path: string;
}

/**
 * Takes an etcd snapshot on the first member that is healthy. If there is none, as after a loss of quorum, uses the
 * member with the latest revision. That snapshot may be stale. `reason` becomes part of its name.
 */
export async function takeSnapshot(members: readonly Member[], reason: string, say?: Say): Promise<RemoteSnapshot> {
    const current = await takeOnFirst(members, [reason, "current"], say);
    if (current !== undefined) {
        return current;
    }
    say?.("no etcd member could take an up-to-date snapshot; trying the member with the latest revision");
    const latest = await takeOnFirst(await byLatestRevision(members), [reason], say);
    if (latest === undefined) {
        throw new Error("no etcd member could take a snapshot");
    }
    return latest;
}

async function takeOnFirst(
    members: readonly Member[],
    args: readonly string[],
    say?: Say,
): Promise<RemoteSnapshot | undefined> {
    for (const member of members) {
        say?.(`${member.name}: taking a snapshot of etcd`);
        const path = await askMember(member, [takeScript, ...args]);
        if (path !== undefined) {
            return { member, path: path.trim() };
        }
    }
    return undefined;
}

/** The reachable etcd members, sorted by revision, highest first. */
export async function byLatestRevision(members: readonly Member[]): Promise<Member[]> {
    const revisions = await Promise.all(members.map((member) => askMember(member, ["bash", "-s"], printRevision)));
    return members
        .flatMap((member, index) =>
            revisions[index] === undefined ? [] : [{ member, revision: Number(revisions[index]) }],
        )
        .sort((one, other) => other.revision - one.revision)
        .map(({ member }) => member);
}

/** Uploads a snapshot from its machine to the cluster's S3 bucket. Returns the output, or undefined if that fails. */
export function uploadSnapshot({ member, path }: RemoteSnapshot): Promise<string | undefined> {
    return askMember(member, [uploadScript, path]);
}
