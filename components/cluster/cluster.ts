import * as pulumi from "@pulumi/pulumi";
import { poolOf, poolsOf } from "../../config/pools";
import { LoadBalancer } from "../loadBalancer/loadBalancer";
import { installOnAdmin } from "../machine/installOnAdmin";
import type { Machine } from "../machine/machine";
import type { Admission } from "../node/admission";
import { nodeContext } from "../node/context";
import { userDataOf } from "../node/userData";
import { adminKubeconfig } from "../pki/kubeconfig";
import { Pki } from "../pki/pki";
import { declareSize, installKubectl, upgradeGate } from "./adminSteps";
import { clusterAddons } from "./clusterAddons";
import type { ClusterArgs, PhaseArgs } from "./clusterArgs";
import { certificatesEnd, type NodeFacts, nodeFacts, sshCommands } from "./clusterOutputs";
import { encryptSecrets } from "./encryptSecrets";
import { initialize } from "./initialize";
import { joinAll } from "./joinAll";
import type { LaneNode } from "./lanes";
import { evictions } from "./restore";
import { uploadSnapshots } from "./uploadSnapshots";

/** A highly available Kubernetes cluster on the machines of a platform. */
export class Cluster extends pulumi.ComponentResource {
    /** For the operator's computer. Secret. */
    readonly kubeconfig: pulumi.Output<string>;
    /** `host:port`, as the nodes see it. */
    readonly controlPlaneEndpoint: pulumi.Output<string>;
    /** PEM. */
    readonly caCertificate: pulumi.Output<string>;
    readonly caCertHash: pulumi.Output<string>;
    readonly nodes: pulumi.Output<NodeFacts[]>;
    /** Known when every node is a member in full standing. */
    readonly completed: pulumi.Output<unknown>;
    /** The same, and unknown in a preview in which a node is new. */
    readonly joined: pulumi.Output<unknown>;
    /** By node, which of its machines is admitted. */
    readonly admissions: pulumi.Output<Record<string, Admission>>;
    /** By control plane, the first day on which a certificate of it ends. */
    readonly certificatesEnd: pulumi.Output<Record<string, string>>;
    /** How a person gets to each node, with the files that `npm start` writes. */
    readonly sshCommands: pulumi.Output<Record<string, string>>;
    /** Opens the snapshots in S3; undefined where none are sent. Secret. */
    readonly etcdSnapshotsKey: pulumi.Output<string> | undefined;

    constructor(name: string, args: ClusterArgs, opts?: pulumi.ComponentResourceOptions) {
        super("kubeadm:index:Cluster", name, {}, opts);
        const { config, platform } = args;
        const machines = platform.machines.filter(({ role }) => role !== "etcd");
        const etcdMachines = platform.machines.filter(({ role }) => role === "etcd");
        const exists = args.knownNodes.length > 0;
        const child = { parent: this };

        const pki = new Pki(
            `${name}-pki`,
            { etcd: config.etcd, renewBeforeDays: config.renewCertificatesBefore },
            child,
        );
        const context = nodeContext(args, pki, etcdMachines);
        const phase = { ...args, ...child, name, context, machines, etcdMachines, exists };
        const balancers = loadBalancers(phase);
        platform.whenBalancing?.(balancers);
        // Where machines are replaced, one may wait for the eviction of another one.
        const made = exists ? [] : platform.machines.map(({ resource }) => resource);
        const evicted = evictions(`${name}-evictions`, args.data, made, child);
        const kubectl = installOnAdmin(`${name}-kubectl`, installKubectl, context, child);
        const { nodes, etcd, record, isAsMade } = initialize(phase, evicted);

        const clusterSteps = [record, ...balancers, ...(platform.movingEndpoint ?? []), kubectl];
        const after = (...more: readonly pulumi.Resource[]) => ({ ...child, dependsOn: [...clusterSteps, ...more] });
        const declared = declareSize(`${name}-declare`, { pools: poolsOf(config), machines }, context, after());
        const gate = upgradeGate(`${name}-upgrade-gate`, context, after(...(etcd?.joined ?? [])));
        const runningEtcd = exists ? (etcd?.settle([gate]) ?? []) : [];
        const addons = clusterAddons(phase, clusterSteps);
        const dependsOn = [...clusterSteps, declared, ...addons.beforeNodes];
        const lanes = machines.map((machine) => laneOf(machine, args));
        joinAll(nodes, { lanes, gate, runningEtcd, isAsMade }, { evictions: evicted, dependsOn });

        const members = nodes.flatMap(({ member }) => member ?? []);
        addons.afterNodes(members);
        encryptSecrets(`${name}-secrets`, nodes, context, this);
        platform.makeSelfJoining?.((pool) => userDataOf(pool, context), members);

        this.etcdSnapshotsKey = uploadSnapshots(`${name}-uploads`, { config, platform, pki, nodes }, this);
        this.kubeconfig = adminKubeconfig(config.clusterName, platform.endpoint.forOperator, pki, "admin");
        this.controlPlaneEndpoint = platform.endpoint.forNodes;
        this.caCertificate = pki.ca("kubernetes").certPem;
        this.caCertHash = pki.caCertHash;
        this.completed = pulumi.all(nodes.map(({ member }) => member?.urn));
        this.joined = pulumi.all(nodes.map(({ member }) => member?.id));
        this.admissions = pulumi.all(Object.fromEntries(nodes.map((node) => [node.machine.name, node.admission])));
        this.nodes = nodeFacts(machines, config.kubernetesVersion);
        this.certificatesEnd = certificatesEnd(nodes);
        this.sshCommands = sshCommands(
            [...new Set([platform.admin, ...platform.loadBalancers, ...platform.machines])],
            platform,
        );
        this.registerOutputs();
    }
}

function loadBalancers({ name, parent, config, platform, context: { pki, httpProxy } }: PhaseArgs): LoadBalancer[] {
    const shared = {
        controlPlanes: platform.machines.filter(({ role }) => role === "control-plane"),
        caCertificate: pki.ca("kubernetes").certPem,
        settings: config.haproxy,
        tellsHealth: platform.loadBalancers.length > 1,
        httpProxy,
    };
    return platform.loadBalancers.map(
        (machine) => new LoadBalancer(`${name}-${machine.name}`, { machine, ...shared }, { parent }),
    );
}

function laneOf({ name, pool }: Machine, { config, knownNodes }: ClusterArgs): LaneNode {
    const maxUnavailable = poolOf(config, name)?.maxUnavailable ?? 1;
    return { name, lane: pool, maxUnavailable, isKnown: knownNodes.includes(name) };
}
