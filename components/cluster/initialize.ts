import * as pulumi from "@pulumi/pulumi";
import pLimit from "p-limit";
import { poolOf, poolsOf } from "../../config/pools";
import { nodeSettings } from "../../config/rules/nodes";
import { Etcd } from "../etcd/etcd";
import { sendSnapshot } from "../etcd/sendSnapshot";
import { LoginPace } from "../machine/loginPace";
import { type Machine, resourceNameOf } from "../machine/machine";
import { StepServer } from "../machine/stepServer";
import { type Admission, admissionOf } from "../node/admission";
import type { NodeArgs } from "../node/context";
import { declareDocuments } from "../node/description";
import { Node } from "../node/node";
import { WorkerPool } from "../workers/workerPool";
import { adoptionRecord } from "./adopt";
import type { ClusterArgs, PhaseArgs } from "./clusterArgs";

/** How many worker nodes are set up or updated in parallel. Each uses at most one SSH connection. */
const workersAtOnce = 32;

/** A cluster after `kubeadm init`. */
export interface Initialized {
    /** The control plane nodes. The resources that join them to the cluster are declared later. */
    readonly controlPlanes: readonly Node[];
    readonly pools: readonly WorkerPool[];
    /** External etcd; undefined with stacked etcd. */
    readonly etcd: Etcd | undefined;
    /** The resource that runs `kubeadm init`. Its presence in the Pulumi state marks the cluster as initialized. */
    readonly record: pulumi.Resource;
    /**
     * True if this is a new cluster and `kubeadm init` ran with the current configuration. Nodes then need no
     * reconfiguration after they join.
     */
    readonly isUpToDate: Promise<boolean>;
}

/** Prepares all machines, creates external etcd, and runs `kubeadm init` on the first control plane. */
export function initialize(args: PhaseArgs, removalMarker: pulumi.Resource): Initialized {
    const { name, parent, machines, etcdMachines, exists, snapshot } = args;
    const snapshotName = `${name}-snapshot`;
    const etcd =
        args.config.etcd === "stacked"
            ? undefined
            : new Etcd(`${name}-etcd`, { ...args, machines: etcdMachines, removalMarker, snapshotName }, { parent });
    const dependsOn = declareDocuments(args.prefix ?? "", args.context, parent);
    const controlPlanes = machines
        .filter(({ role }) => role === "control-plane")
        .map((machine) => new Node(resourceNameOf(machine), nodeArgs(machine, args), { parent, dependsOn }));
    const pools = workerPools(args);
    const nodes = [...controlPlanes, ...pools.flatMap(({ workers }) => workers)];
    const [first] = controlPlanes;
    if (first === undefined) {
        throw new pulumi.ResourceError("the cluster has no control plane machines", parent);
    }
    const sent =
        etcd === undefined
            ? sendSnapshot(snapshotName, first.machine, args, { parent, dependsOn: first.prepared })
            : [];
    // In a new cluster, finish configuring external etcd now, before `kubeadm init`. In an existing cluster, etcd is
    // updated later, once the pre-upgrade checks have passed.
    const newEtcd = exists ? [] : (etcd?.settle([]) ?? []);
    // `kubeadm init` starts pods, and with dual stack it fails unless the sysctls have enabled IPv6 forwarding.
    const ready = [...nodes.map(({ prepared }) => prepared), ...first.keys, ...first.afterPrepare, ...sent, ...newEtcd];
    const record =
        exists && args.wasObserved === true
            ? adoptionRecord(args)
            : first.initializeCluster(
                  `${name}-init`,
                  { after: exists ? "exists" : ready, snapshotChecksum: snapshot.checksum, claim: args.claim },
                  { parent },
              );
    const isUpToDate = exists || pulumi.runtime.isDryRun() ? Promise.resolve(false) : record.ranAsDescribed();
    return { controlPlanes, pools, etcd, record, isUpToDate };
}

function workerPools(args: PhaseArgs): WorkerPool[] {
    const { config, machines, context, knownNodes, now, parent, prefix = "" } = args;
    const shared = {
        config,
        context,
        knownNodes,
        now,
        server: new StepServer(context.pki.caCertHash),
        slots: pLimit(workersAtOnce),
        pace: machines.some(({ isCleared }) => isCleared) && !pulumi.runtime.isDryRun() ? new LoginPace() : undefined,
    };
    return poolsOf(config)
        .filter(({ role, nodes }) => role === "worker" && nodes.length > 0)
        .map((pool) => {
            const nodes = machines.filter((each) => each.pool === pool.name).map((each) => nodeArgs(each, args));
            return new WorkerPool(`${prefix}${pool.name}`, { ...shared, pool, nodes }, { parent });
        });
}

/**
 * Returns the machine's ID and the time when it was added to the cluster. For a new machine, that is the start time of
 * the current `pulumi up`.
 */
export function admissionOfMachine(
    machine: Machine,
    { admissions, now, keyVersion }: ClusterArgs,
): pulumi.Output<Admission> {
    return pulumi
        .unsecret(machine.identity)
        .apply((identity) => admissionOf(admissions[machine.name], identity, now, keyVersion));
}

function nodeArgs(machine: Machine, args: PhaseArgs): NodeArgs {
    const { config, platform, renewals, workerCertificatesIssued, context } = args;
    const role = machine.role === "control-plane" ? "control-plane" : "worker";
    const renewal = (role === "worker" ? workerCertificatesIssued : renewals[machine.name]) ?? "";
    const { kubelet, containerd } = poolOf(config, machine.name) ?? { kubelet: {}, containerd: "" };
    const dependsOn = platform.wayToEndpoint;
    return {
        machine,
        role,
        customName: config.nodes[machine.name]?.name,
        kubelet,
        kubeletExtraArgs: context.kubeletFlags[machine.name],
        containerd,
        renewal,
        admission: admissionOfMachine(machine, args),
        context,
        dependsOn,
        ...nodeSettings(config, machine.name),
    };
}
