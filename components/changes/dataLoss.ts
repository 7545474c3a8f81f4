import type { Impact } from "../../config/effects";

/** The kinds of machine that hold data. `member` is an external etcd member. */
export type MachineKind = "member" | "controlPlane" | "worker";

/**
 * What happens to the disks of a machine that is removed or replaced:
 * - `deleted`: they are deleted with the machine.
 * - `reused`: the node's files are removed from them, and the machine rejoins as the same node.
 * - `released`: the node's files are removed from them, and the machine leaves the cluster.
 */
export type DiskFate = "deleted" | "reused" | "released";

const podData: Readonly<Record<DiskFate, string>> = {
    deleted: "local PersistentVolumes, hostPath and emptyDir volumes, and everything else on the machine's disks",
    reused: "emptyDir volumes and pod logs, but not local PersistentVolumes or hostPath volumes, which stay on the machine",
    released:
        "emptyDir volumes and pod logs, but not local PersistentVolumes or hostPath volumes, which are left behind on the old machine",
};

/** Describes the data that is lost when a machine is removed or replaced. */
export function dataLoss(kind: MachineKind, fate: DiskFate): Required<Pick<Impact, "dataLost" | "irreversible">> {
    const snapshots = "any etcd snapshots on the machine";
    const lost: Readonly<Record<MachineKind, string>> = {
        member: fate === "deleted" ? `${snapshots}, and everything else on its disks` : snapshots,
        controlPlane: `${snapshots}, ${podData[fate]}`,
        worker: podData[fate],
    };
    return { dataLost: lost[kind], irreversible: true };
}
