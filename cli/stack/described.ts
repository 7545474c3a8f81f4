import type { Role } from "../../components/machine/machine";
import { imagesIn, patchesOf } from "../../config/rules/patchContents";
import type { Versioned } from "../../config/software";
import type { Rotation } from "../../config/values/rotation";
import type { Cluster, ClusterMachine } from "./cluster";
import type { Inventory } from "./inventory";
import { loginArguments, type SshTarget } from "./ssh";

/** The desired state of a machine, according to the stack outputs. */
export interface DescribedMachine extends SshTarget {
    /** The machine's Kubernetes Node name. If the machine is not a Node, its name in the stack configuration. */
    readonly name: string;
    /** The machine's name in the stack configuration. Set only if its Kubernetes Node has a different name. */
    readonly machineName?: string;
    readonly role: Role;
    /** The desired Kubernetes version; absent if the machine is not a node. */
    readonly version?: string;
}

/** The desired state of a cluster, without secrets. */
export interface Described {
    readonly clusterName: string;
    /** `host:port` of the API server, as the nodes see it. */
    readonly endpoint: string;
    readonly machines: readonly DescribedMachine[];
    /** The worker pools that are scaled by an AWS Auto Scaling group rather than by `pulumi up`. */
    readonly autoscalingPools: readonly string[];
    readonly hasKubeProxy: boolean;
    readonly hasFlannel: boolean;
    /** The names of the machines that run an etcd member. */
    readonly etcdMembers: readonly string[];
    /** True on platform `hosts`, where each machine should have a file that records which cluster owns it. */
    readonly claimsMachines?: true;
    /**
     * True if the config has `adoption: observe`: the stack has imported an existing cluster, but has not reconfigured
     * its nodes.
     */
    readonly isObserved?: true;
    /** The kubeadm patches, by file name. */
    readonly patches?: Readonly<Record<string, string>>;
    readonly unfinishedRotation?: Rotation;
    /** The version of external etcd. */
    readonly etcdVersion?: string;
    /**
     * The Kubernetes objects, labels and taints that the cluster should have. Present only if the command loaded the
     * full Pulumi state.
     */
    readonly inventory?: Inventory;
    /** What decides the versions of the cluster's software. Present together with `inventory`. */
    readonly versions?: Versioned;
    /** Whether the machines get their images from an offline build on this computer. */
    readonly isBuiltOffline?: boolean;
}

/** All roles, in the order in which machines are listed. */
export const roles: readonly Role[] = ["load-balancer", "bastion", "control-plane", "etcd", "worker"];

/** Builds a cluster's desired state from its stack outputs. `keyFolder` holds the SSH keys for its machines. */
export function describeCluster(cluster: Cluster, keyFolder: string): Described {
    const { facts, nodes, endpoint } = cluster;
    const machines = cluster.machines
        .map((machine): DescribedMachine => {
            const { nodeName = machine.name, version } = nodes.find(({ name }) => name === machine.name) ?? {};
            const target = { ssh: loginArguments(machine), keyFolder };
            const alias = nodeName === machine.name ? {} : { machineName: machine.name };
            return {
                name: nodeName,
                ...alias,
                role: machine.role,
                ...(version === undefined ? {} : { version }),
                ...target,
            };
        })
        .sort(byRoleAndName);
    return {
        clusterName: facts.clusterName,
        endpoint,
        machines,
        autoscalingPools: facts.autoscalingPools ?? [],
        hasKubeProxy: facts.settings?.kubeProxyMode !== "none",
        hasFlannel: facts.cni === "flannel",
        etcdMembers: etcdMachines(cluster, machines).map(({ name }) => name),
        ...(facts.settings?.patches === undefined ? {} : { patches: facts.settings.patches }),
        ...(facts.platform === "hosts" ? { claimsMachines: true as const } : {}),
        ...(facts.etcdVersion === undefined ? {} : { etcdVersion: facts.etcdVersion }),
        ...(facts.adoption === "observe" ? { isObserved: true as const } : {}),
        ...(facts.rotation === undefined || facts.rotation.phase === "finish"
            ? {}
            : { unfinishedRotation: facts.rotation }),
    };
}

/** Throws if the cluster has `adoption: observe`. Called by commands that change nodes. */
export function requireManaged({ isObserved }: Described, command: string): void {
    if (isObserved) {
        throw new Error(
            `${command} is refused, because adoption is set to "observe"; set it to "manage" and run npm start first (docs/tasks/adopt.md)`,
        );
    }
}

/** Whether a patch sets the image of a control plane component, whose tag may then differ from the cluster's version. */
export function hasPatchedImage({ patches = {} }: Described, component: string): boolean {
    return patchesOf(component, patches).some((patch) => imagesIn(patch, component).length > 0);
}

/** The machines that run an etcd member. */
export function etcdMachines<T extends Pick<ClusterMachine, "role">>({ facts }: Cluster, machines: readonly T[]): T[] {
    return machines.filter(({ role }) => role === (facts.etcd === "external" ? "etcd" : "control-plane"));
}

/** The machines that are Kubernetes nodes. */
export function nodesOf({ machines }: Described): DescribedMachine[] {
    return machines.filter(({ role }) => role === "control-plane" || role === "worker");
}

/** The Kubernetes version of the last completed update. */
export function versionOf(described: Described): string {
    return nodesOf(described)[0]?.version ?? "";
}

/** Whether a machine is a load balancer or a bastion. */
export function isInFront({ role }: DescribedMachine): boolean {
    return role === "load-balancer" || role === "bastion";
}

/** Orders machines by role, then by name, with worker-2 before worker-10. */
function byRoleAndName(one: DescribedMachine, other: DescribedMachine): number {
    const byRole = roles.indexOf(one.role) - roles.indexOf(other.role);
    return byRole === 0 ? one.name.localeCompare(other.name, "en", { numeric: true }) : byRole;
}
