import * as pulumi from "@pulumi/pulumi";
import type * as random from "@pulumi/random";
import type { ClusterConfig } from "../../config/clusterConfig";
import { nodeSettings } from "../../config/rules/nodes";
import { hasOneNode, poolOf, poolsOf } from "../../config/pools";
import { Addon } from "../addons/addons";
import { declareSize, installKubectl, upgradeGate } from "./adminSteps";
import { installOnAdmin } from "../machine/installOnAdmin";
import { type Admission, admissionOf } from "../node/admission";
import { certificatesEnd, type NodeFacts, nodeFacts, sshCommands } from "./clusterOutputs";
import { Etcd } from "../etcd/etcd";
import { MetricsServer } from "../addons/metricsServer";
import { podNetwork } from "../addons/podNetwork";
import { settleDns } from "../addons/settleDns";
import { adminKubeconfig } from "../pki/kubeconfig";
import { joinAll } from "./joinAll";
import { LoadBalancer } from "../loadBalancer/loadBalancer";
import { Node } from "../node/node";
import { type NodeContext, nodeContext } from "../node/context";
import { areKubeletsVerifiable } from "../../config/kubeletCertificates";
import { Pki } from "../pki/pki";
import type { Platform } from "../platforms/platform";
import { type Machine, resourceNameOf } from "../machine/machine";
import { encryptSecrets } from "./encryptSecrets";
import { evictions } from "./restore";
import { type Beginning, sendSnapshot } from "../etcd/sendSnapshot";
import { uploadSnapshots } from "./uploadSnapshots";
import { userDataOf } from "../node/userData";

export interface ClusterArgs extends Beginning {
    readonly config: ClusterConfig;
    readonly platform: Platform;
    /** Stands for the cluster's data; the machines were made after it. */
    readonly data: random.RandomId;
    /** Nodes that the last completed update left running. */
    readonly knownNodes: readonly string[];
    /** By node, when its certificates were last found to be due. */
    readonly renewals: Readonly<Record<string, string>>;
    /** By node, which of its machines the last completed update left admitted. */
    readonly admissions: Readonly<Record<string, Admission>>;
    /** Version of the key for Secrets that all API servers have when the update begins. @default 0 */
    readonly keyVersion?: number;
    /** When this update began, ISO 8601. */
    readonly now: string;
    /** What names of addons begin with in the stack, as those of machines do. @default nothing */
    readonly prefix?: string;
}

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
        const { config, platform, prefix = "" } = args;
        const { loadBalancers } = platform;
        const machines = platform.machines.filter(({ role }) => role !== "etcd");
        const etcdMachines = platform.machines.filter(({ role }) => role === "etcd");
        const controlPlanes = machines.filter(({ role }) => role === "control-plane");
        const exists = args.knownNodes.length > 0;

        const pki = new Pki(
            `${name}-pki`,
            { etcd: config.etcd, renewBeforeDays: config.renewCertificatesBefore },
            { parent: this },
        );
        const context = nodeContext(args, pki, etcdMachines);
        const caCertificate = pki.ca("kubernetes").certPem;
        const tellsHealth = loadBalancers.length > 1;
        const { httpProxy } = context;
        const balancers = loadBalancers.map(
            (machine) =>
                new LoadBalancer(
                    `${name}-${machine.name}`,
                    { machine, controlPlanes, caCertificate, settings: config.haproxy, tellsHealth, httpProxy },
                    { parent: this },
                ),
        );
        platform.whenBalancing?.(balancers);
        // Where machines are replaced, one may wait for the eviction of another one.
        const made = exists ? [] : platform.machines.map(({ resource }) => resource);
        const evicted = evictions(`${name}-evictions`, args.data, made, { parent: this });
        const snapshotName = `${name}-snapshot`;
        const kubectl = installOnAdmin(`${name}-kubectl`, installKubectl, context, { parent: this });
        const etcd =
            config.etcd === "stacked"
                ? undefined
                : new Etcd(
                      `${name}-etcd`,
                      {
                          machines: etcdMachines,
                          context,
                          exists,
                          evictions: evicted,
                          snapshotName,
                          snapshot: args.snapshot,
                      },
                      { parent: this },
                  );
        const nodes = machines.map((machine) => makeNode(machine, args, context, this));
        const [first] = nodes;
        if (first === undefined) {
            throw new pulumi.ResourceError("the platform gave no machines", this);
        }
        const sent =
            etcd === undefined
                ? sendSnapshot(snapshotName, first.machine, args, { parent: this, dependsOn: first.prepared })
                : [];
        // A new etcd is settled before the cluster is made on it, one that runs when the cluster is fit for it.
        const newEtcd = exists ? [] : (etcd?.settle([]) ?? []);
        const ready = [...nodes.map(({ prepared }) => prepared), ...first.keys, ...sent, ...newEtcd];
        const initialized = first.initializeCluster(
            `${name}-init`,
            { after: exists ? "exists" : ready, snapshotChecksum: args.snapshot.checksum },
            { parent: this },
        );
        const clusterSteps = [initialized, ...balancers, ...(platform.movingEndpoint ?? []), kubectl];
        const onCluster = { parent: this, dependsOn: clusterSteps };
        const declared = declareSize(`${name}-declare`, { pools: poolsOf(config), machines }, context, onCluster);
        const gate = upgradeGate(`${name}-upgrade-gate`, context, {
            parent: this,
            dependsOn: [...clusterSteps, ...(etcd?.joined ?? [])],
        });
        const runningEtcd = exists ? (etcd?.settle([gate]) ?? []) : [];
        const { admin, origin } = context;
        const onAdmin = { admin, adminKubeconfig: context.adminKubeconfig, origin };
        const apply = (manifests: Platform["addons"], dependsOn: readonly pulumi.Resource[]): Addon[] =>
            Object.entries(manifests ?? {}).map(
                ([addon, manifest]) =>
                    new Addon(`${prefix}${addon}`, { manifest, ...onAdmin, dependsOn }, { parent: this }),
            );
        const endpoint = platform.endpoint.forNodes;
        const network = podNetwork({ ...context, config, endpoint, prefix, exists, dependsOn: clusterSteps }, this);
        const addons = apply(exists ? {} : platform.addons, clusterSteps);
        const lanes = machines.map(({ name: node, pool }) => ({
            name: node,
            lane: pool,
            maxUnavailable: poolOf(config, node)?.maxUnavailable ?? 1,
            isKnown: args.knownNodes.includes(node),
        }));
        joinAll(nodes, lanes, [gate, ...runningEtcd], {
            evictions: evicted,
            dependsOn: [...clusterSteps, declared, ...network.beforeNodes, ...addons],
        });
        const members = nodes.flatMap(({ member }) => member ?? []);
        // In an upgrade, a cloud controller may not be newer than any API server.
        apply(exists ? platform.addons : {}, members);
        network.afterNodes(members);
        settleDns(`${name}-dns`, members, { ...context, hasOneNode: hasOneNode(config) }, { parent: this });
        encryptSecrets(`${name}-secrets`, nodes, context, this);

        new MetricsServer(
            `${prefix}metrics-server`,
            {
                isRemoved: config.metricsServer === "none",
                verifiesKubelets: areKubeletsVerifiable(config),
                hasOneNode: hasOneNode(config),
                members,
                ...onAdmin,
                // Nodes that run may lack its image, and kubelets the certificates that it verifies.
                dependsOn: exists ? members : clusterSteps,
            },
            { parent: this },
        );

        platform.makeSelfJoining?.((pool) => userDataOf(pool, context), members);

        this.etcdSnapshotsKey = uploadSnapshots(`${name}-uploads`, { config, platform, pki, nodes }, this);
        this.kubeconfig = adminKubeconfig(config.clusterName, platform.endpoint.forOperator, pki, "admin");
        this.controlPlaneEndpoint = endpoint;
        this.caCertificate = caCertificate;
        this.caCertHash = pki.caCertHash;
        this.completed = pulumi.all(nodes.map(({ member }) => member?.urn));
        this.joined = pulumi.all(nodes.map(({ member }) => member?.id));
        this.admissions = pulumi.all(Object.fromEntries(nodes.map((node) => [node.machine.name, node.admission])));
        this.nodes = nodeFacts(machines, config.kubernetesVersion);
        this.certificatesEnd = certificatesEnd(nodes);
        this.sshCommands = sshCommands(
            [...new Set([platform.admin, ...loadBalancers, ...platform.machines])],
            platform,
        );
        this.registerOutputs();
    }
}

function makeNode(
    machine: Machine,
    { config, platform, renewals, admissions, now, keyVersion }: ClusterArgs,
    context: NodeContext,
    parent: Cluster,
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
