import * as pulumi from "@pulumi/pulumi";
import { ingressNodes, traefikOf } from "../../config/addons";
import { poolsOf } from "../../config/pools";
import { customNames } from "../../config/rules/customNames";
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
import { admissionsOf, certificatesEnd, type NodeFacts, nodeFacts, sshCommands } from "./clusterOutputs";
import { encryptSecrets } from "./encryptSecrets";
import { initialize } from "./initialize";
import { joinAll } from "./joinAll";
import { optionalAddons } from "./optionalAddons";
import { removalMarker } from "./restore";
import { uploadSnapshots } from "./uploadSnapshots";

/** A highly available Kubernetes cluster on the machines of a platform. */
export class Cluster extends pulumi.ComponentResource {
    /** The admin kubeconfig for the user's computer. Secret. */
    readonly kubeconfig: pulumi.Output<string>;
    /** The `host:port` at which the nodes reach the API. */
    readonly controlPlaneEndpoint: pulumi.Output<string>;
    /** The certificate of the cluster's CA, as PEM. */
    readonly caCertificate: pulumi.Output<string>;
    readonly caCertHash: pulumi.Output<string>;
    readonly nodes: pulumi.Output<NodeFacts[]>;
    /** Resolves when every node has joined and is Ready. */
    readonly completed: pulumi.Output<unknown>;
    /** Like `completed`, but unknown in a preview that adds a node. */
    readonly joined: pulumi.Output<unknown>;
    /** For each node name, the machine that was allowed to join under that name. */
    readonly admissions: pulumi.Output<Record<string, Admission>>;
    /** The earliest certificate expiry date of each control plane, by node name. */
    readonly certificatesEnd: pulumi.Output<Record<string, string>>;
    /** The SSH command for each machine. The commands use the key files that `npm start` writes. */
    readonly sshCommands: pulumi.Output<Record<string, string>>;
    /** The key that decrypts the snapshots in S3; undefined if none are uploaded. Secret. */
    readonly etcdSnapshotsKey: pulumi.Output<string> | undefined;
    readonly pki: Pki;
    /** The kubeconfig of the scripts that run on the admin machine. Secret. */
    readonly stepsKubeconfig: pulumi.Output<string>;

    constructor(name: string, args: ClusterArgs, opts?: pulumi.ComponentResourceOptions) {
        super("kubeadm:index:Cluster", name, {}, opts);
        const { config, platform } = args;
        const names = customNames(config);
        const machines = platform.machines
            .filter(({ role }) => role !== "etcd")
            .map((machine) => named(machine, names[machine.name]));
        const etcdMachines = platform.machines.filter(({ role }) => role === "etcd");
        const exists = args.knownNodes.length > 0;
        const child = { parent: this };

        const pki = new Pki(
            `${name}-pki`,
            {
                etcd: config.etcd,
                renewBeforeDays: config.renewCertificatesBefore,
                expected: args.keys,
                protect: config.deletionProtection,
            },
            child,
        );
        const context = nodeContext(args, pki, etcdMachines);
        const phase = { ...args, ...child, name, context, machines, etcdMachines, exists };
        const balancers = loadBalancers(phase);
        platform.whenBalancing?.(balancers);
        // In an existing cluster `marker` must not depend on the machines. That would be a cycle: a replacement machine
        // may wait for the old node's removal, and that removal depends on `marker`.
        const markerDependencies = exists ? [] : platform.machines.map(({ resource }) => resource);
        const marker = removalMarker(`${name}-evictions`, args.data, markerDependencies, child);
        const kubectl = installOnAdmin(`${name}-kubectl`, installKubectl, context, child);
        const initialized = initialize(phase, marker);
        const { controlPlanes, etcd, record } = initialized;

        const clusterSteps = [record, ...balancers, ...(platform.movingEndpoint ?? []), kubectl];
        const after = (...more: readonly pulumi.Resource[]) => ({ ...child, dependsOn: [...clusterSteps, ...more] });
        const declared = declareSize(`${name}-declare`, { pools: poolsOf(config), machines, names }, context, after());
        const gate = upgradeGate(`${name}-upgrade-gate`, context, after(...(etcd?.joined ?? [])));
        const runningEtcd = exists ? (etcd?.settle([gate]) ?? []) : [];
        const addons = clusterAddons(phase, clusterSteps);
        const dependsOn = [declared, ...addons.beforeNodes];
        const { members, changes } = joinAll(phase, initialized, {
            gate,
            runningEtcd,
            removalMarker: marker,
            clusterSteps,
            dependsOn,
        });

        addons.afterNodes({ members, changes });
        optionalAddons(phase, [...clusterSteps, ...members]);
        encryptSecrets(`${name}-secrets`, { controlPlanes, members }, context, this);
        platform.makeSelfJoining?.((pool) => userDataOf(pool, context), members);

        this.etcdSnapshotsKey = uploadSnapshots(`${name}-uploads`, { config, platform, pki, controlPlanes }, this);
        this.kubeconfig = adminKubeconfig(config.clusterName, platform.endpoint.forOperator, pki, "admin");
        this.pki = pki;
        this.stepsKubeconfig = context.adminKubeconfig;
        this.controlPlaneEndpoint = platform.endpoint.forNodes;
        this.caCertificate = pki.ca("kubernetes").certPem;
        this.caCertHash = pki.caCertHash;
        this.completed = pulumi.all(members.map(({ urn }) => urn));
        this.joined = pulumi.all(members.map(({ id }) => id));
        this.admissions = admissionsOf(initialized);
        this.nodes = nodeFacts(machines, config.kubernetesVersion);
        this.certificatesEnd = certificatesEnd(controlPlanes);
        this.sshCommands = sshCommands(
            [...new Set([platform.admin, ...platform.loadBalancers, ...platform.machines])],
            platform,
        );
        this.registerOutputs();
    }
}

function loadBalancers({ name, parent, config, platform, machines, context }: PhaseArgs): LoadBalancer[] {
    const { pki, httpProxy } = context;
    const traefik = traefikOf(config);
    const serving = new Set(ingressNodes(config));
    const shared = {
        ingress: traefik && {
            nodes: machines.filter((machine) => serving.has(machine.name)),
            maxConnections: traefik.maxConnections,
        },
        controlPlanes: machines.filter(({ role }) => role === "control-plane"),
        caCertificate: pki.ca("kubernetes").certPem,
        settings: config.haproxy,
        hasHealthEndpoint: platform.loadBalancers.length > 1,
        httpProxy,
    };
    return platform.loadBalancers.map(
        (machine) => new LoadBalancer(`${name}-${machine.name}`, { machine, ...shared }, { parent }),
    );
}

function named(machine: Machine, nodeName: string | undefined): Machine {
    return nodeName === undefined ? machine : { ...machine, nodeName: pulumi.output(nodeName) };
}
