import * as ec2 from "@pulumi/aws/ec2";
import type { AwsMachineSpec } from "./plan";
import { named, tagsOf } from "./tags";

/** The root volume of an existing instance. */
export interface RootVolumeInfo {
    /** The instance's Name tag. */
    readonly label: string;
    readonly instanceType: string;
    readonly gibibytes: number;
}

/**
 * Looks up the sizes of the cluster's root volumes in AWS. Only needed until the first `pulumi up` succeeds; later runs
 * read the sizes from the stack outputs.
 */
export async function lookUpDisks(clusterName: string): Promise<RootVolumeInfo[]> {
    const { ids } = await ec2.getInstances({
        instanceTags: { "pulumi-kubeadm": clusterName },
        instanceStateNames: ["pending", "running", "stopping", "stopped"],
    });
    const instances = await Promise.all(ids.map((instanceId) => ec2.getInstance({ instanceId })));
    return instances.flatMap(({ tags, instanceType, rootBlockDevices }) =>
        rootBlockDevices.map(({ volumeSize }) => ({ label: tags["Name"] ?? "", instanceType, gibibytes: volumeSize })),
    );
}

/** Reports root volumes that would have to shrink. An instance whose type changes is exempt, because it is replaced. */
export function diskProblems(
    clusterName: string,
    machines: readonly AwsMachineSpec[],
    disks: readonly RootVolumeInfo[],
): string[] {
    return machines.flatMap(({ name, pool, instanceType, diskGibibytes }) => {
        const label = named(tagsOf(clusterName), name)["Name"];
        const larger = disks.find(
            (disk) => disk.label === label && disk.instanceType === instanceType && disk.gibibytes > diskGibibytes,
        );
        return larger === undefined
            ? []
            : [
                  `awsMachines: ${pool}: disk: cannot change from ${larger.gibibytes} GiB to ${diskGibibytes}, ` +
                      `because the volume of ${name} cannot shrink; restore the previous value, or delete the cluster and all its data with npm stop, then create a new one`,
              ];
    });
}
