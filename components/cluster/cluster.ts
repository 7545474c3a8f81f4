import * as pulumi from "@pulumi/pulumi";
import { customNames } from "../../config/rules/customNames";
import { installOnAdmin } from "../machine/installOnAdmin";
import type { Machine } from "../machine/machine";
import type { Admission } from "../node/admission";
import { nodeContext } from "../node/context";
import { adminKubeconfig } from "../pki/kubeconfig";
import { Pki } from "../pki/pki";
import { installKubectl } from "./adminSteps";
import { firstSnapshots } from "./adopt";
import type { ClusterArgs } from "./clusterArgs";
import { certificatesEnd, type NodeFacts, nodeFacts, sshCommands } from "./clusterOutputs";
import { admissionOfMachine } from "./initialize";
import { type ManagedNodes, manageNodes } from "./manageNodes";
import { namedKubeconfigs } from "./namedKubeconfigs";

/** A highly available Kubernetes cluster. The platform (`aws`, `hosts` or `local`) supplies its machines. */
export class Cluster extends pulumi.ComponentResource {
    /** The admin kubeconfig for the user's computer. Secret. */
    readonly kubeconfig: pulumi.Output<string>;
    /** A kubeconfig for each entry of the `kubeconfigs` setting, by name; undefined if there are none. Secret. */
    readonly kubeconfigs: pulumi.Output<Record<string, string>> | undefined;
    /** The `host:port` at which the nodes reach the API. */
    readonly controlPlaneEndpoint: pulumi.Output<string>;
    /** The cluster's CA certificate, as PEM. During a key rotation it holds both the old and the new certificate. */
    readonly caCertificate: pulumi.Output<string>;
    readonly caCertHash: pulumi.Output<string>;
    readonly nodes: pulumi.Output<NodeFacts[]>;
    /** Resolves when all nodes are Ready. In a preview, this output is always known. */
    readonly completed: pulumi.Output<unknown>;
    /** Like `completed`, but unknown in a preview that adds a node. */
    readonly joined: pulumi.Output<unknown>;
    /** For each node, which machine was allowed to join the cluster, and when. */
    readonly admissions: pulumi.Output<Record<string, Admission>>;
    /** For each control plane node, by name, the date on which the first of its certificates expires. */
    readonly certificatesEnd: pulumi.Output<Record<string, string>>;
    /** The SSH command for each machine. The commands use the key files that `npm start` writes. */
    readonly sshCommands: pulumi.Output<Record<string, string>>;
    /** The key that decrypts the snapshots in S3; undefined if none are uploaded. Secret. */
    readonly etcdSnapshotsKey: pulumi.Output<string> | undefined;
    readonly pki: Pki;
    /** The kubeconfig that this program's own scripts use for kubectl. Secret. */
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
                plan: args.keyPlan,
                encryptionKeyVersion: config.encryptionKeyVersion,
            },
            child,
        );
        const context = nodeContext(args, pki, etcdMachines);
        const phase = { ...args, ...child, name, context, machines, etcdMachines, exists };
        const kubectl = installOnAdmin(`${name}-kubectl`, installKubectl, context, child);
        const { clusterSteps, members, controlPlanes, etcdSnapshotsKey }: ManagedNodes =
            config.adoption === "observe"
                ? { clusterSteps: kubectl, members: firstSnapshots(phase), controlPlanes: [] }
                : manageNodes(phase, kubectl);

        this.etcdSnapshotsKey = etcdSnapshotsKey;
        this.kubeconfigs = namedKubeconfigs(phase, clusterSteps);
        this.kubeconfig = adminKubeconfig(config.clusterName, platform.endpoint.forOperator, pki, "admin");
        this.pki = pki;
        this.stepsKubeconfig = context.adminKubeconfig;
        this.controlPlaneEndpoint = platform.endpoint.forNodes;
        this.caCertificate = pki.ca("kubernetes").bundlePem;
        this.caCertHash = pki.caCertHash;
        this.completed = pulumi.all(members.map(({ urn }) => urn));
        this.joined = pulumi.all(members.map(({ id }) => id));
        this.admissions = pulumi.all(
            Object.fromEntries(machines.map((machine) => [machine.name, admissionOfMachine(machine, args)])),
        );
        this.nodes = nodeFacts(machines, config.kubernetesVersion);
        this.certificatesEnd = certificatesEnd(controlPlanes);
        this.sshCommands = sshCommands(platform);
        this.registerOutputs();
    }
}

function named(machine: Machine, nodeName: string | undefined): Machine {
    return nodeName === undefined ? machine : { ...machine, nodeName: pulumi.output(nodeName) };
}
