import * as pulumi from "@pulumi/pulumi";
import { poolOf } from "../../config/pools";
import { nodeSettings } from "../../config/rules/nodes";
import { Etcd } from "../etcd/etcd";
import { sendSnapshot } from "../etcd/sendSnapshot";
import { type Machine, resourceNameOf } from "../machine/machine";
import { admissionOf } from "../node/admission";
import { Node } from "../node/node";
import type { PhaseArgs } from "./clusterArgs";

/** A cluster that `kubeadm init` has made. */
export interface Initialized {
    /** They are prepared, and not yet told to join. */
    readonly nodes: readonly Node[];
    /** Undefined if it is stacked. */
    readonly etcd: Etcd | undefined;
    /** The record that the cluster exists. */
    readonly record: pulumi.Resource;
    /** Whether no update has completed yet, and this one describes the cluster as `kubeadm init` made it. */
    readonly isAsMade: Promise<boolean>;
}

/** Prepares all machines, makes external etcd, and runs `kubeadm init` on the first control plane. */
export function initialize(args: PhaseArgs, evictions: pulumi.Resource): Initialized {
    const { name, parent, machines, etcdMachines, exists, snapshot } = args;
    const snapshotName = `${name}-snapshot`;
    const etcd =
        args.config.etcd === "stacked"
            ? undefined
            : new Etcd(`${name}-etcd`, { ...args, machines: etcdMachines, evictions, snapshotName }, { parent });
    const nodes = machines.map((machine) => makeNode(machine, args));
    const [first] = nodes;
    if (first === undefined) {
        throw new pulumi.ResourceError("the platform gave no machines", parent);
    }
    const sent =
        etcd === undefined
            ? sendSnapshot(snapshotName, first.machine, args, { parent, dependsOn: first.prepared })
            : [];
    // A new etcd is settled before the cluster is made on it, one that runs when the cluster is fit for it.
    const newEtcd = exists ? [] : (etcd?.settle([]) ?? []);
    const ready = [...nodes.map(({ prepared }) => prepared), ...first.keys, ...sent, ...newEtcd];
    const record = first.initializeCluster(
        `${name}-init`,
        { after: exists ? "exists" : ready, snapshotChecksum: snapshot.checksum },
        { parent },
    );
    const isAsMade = exists || pulumi.runtime.isDryRun() ? Promise.resolve(false) : record.ranAsDescribed();
    return { nodes, etcd, record, isAsMade };
}

function makeNode(
    machine: Machine,
    { config, platform, renewals, admissions, now, keyVersion, context, parent }: PhaseArgs,
): Node {
    const role = machine.role === "control-plane" ? "control-plane" : "worker";
    const renewal = renewals[machine.name] ?? "";
    const admission = pulumi
        .unsecret(machine.identity)
        .apply((identity) => admissionOf(admissions[machine.name], identity, now, keyVersion));
    const { kubelet, containerd } = poolOf(config, machine.name) ?? { kubelet: {}, containerd: "" };
    const dependsOn = platform.wayToEndpoint;
    return new Node(
        resourceNameOf(machine),
        {
            machine,
            role,
            kubelet,
            containerd,
            renewal,
            admission,
            context,
            dependsOn,
            ...nodeSettings(config, machine.name),
        },
        { parent },
    );
}
