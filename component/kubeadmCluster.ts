import * as pulumi from "@pulumi/pulumi";
import { apiServerPort } from "../base/ports";
import { type ClusterFacts, recorded } from "../changes/clusterFacts";
import { lastOutputsOf } from "../changes/lastOutputs";
import type { Cluster } from "../components/cluster/cluster";
import type { NodeFacts } from "../components/cluster/clusterOutputs";
import { sshPort } from "../components/machine/machine";
import { createHostsPlatform, type HostInputs } from "../components/platforms/hosts/platform";
import { hostsKeys, type HostSettings } from "../components/platforms/hosts/settings";
import { endpointForNodes } from "../components/platforms/platforms";
import { loadBalancer } from "../base/machinesInFront";
import type { ClusterConfig } from "../config/clusterConfig";
import { clusterKeys } from "../config/keys";
import type { Json } from "../config/values/readers";
import { makeCluster } from "../makeCluster";
import type { KubeadmClusterArgs, KubeadmHost } from "./args";
import { configOf } from "./configOf";
import { opened } from "../base/opened";
import { isMap } from "./values";

/** What the cluster gives to the program around it. */
interface ClusterData extends Pick<
    Cluster,
    "kubeconfig" | "controlPlaneEndpoint" | "caCertificate" | "caCertHash" | "nodes" | "certificatesEnd"
> {
    readonly etcdSnapshotsKey: pulumi.Output<string>;
    /** What the next update needs to know. */
    readonly facts: pulumi.Output<ClusterFacts>;
}

/** A highly available Kubernetes cluster on machines that the same program makes, or that are there. */
export class KubeadmCluster extends pulumi.ComponentResource<ClusterData> {
    /** Known when the API server answers and all nodes have joined. Secret. */
    readonly kubeconfig: pulumi.Output<string>;
    readonly controlPlaneEndpoint: pulumi.Output<string>;
    readonly caCertificate: pulumi.Output<string>;
    readonly caCertHash: pulumi.Output<string>;
    readonly nodes: pulumi.Output<NodeFacts[]>;
    readonly certificatesEnd: pulumi.Output<Record<string, string>>;
    readonly etcdSnapshotsKey: pulumi.Output<string>;

    constructor(
        private readonly name: string,
        private readonly args: KubeadmClusterArgs,
        opts?: pulumi.ComponentResourceOptions,
    ) {
        // Inputs would be in the state as plain text. Without any, a failed update leaves the outputs of the one before it.
        super("pulumi-kubeadm:index:KubeadmCluster", name, {}, opts);
        // One by one, since the secret among them would make all of them secrets.
        const outputOf = <Key extends keyof ClusterData>(key: Key) =>
            pulumi.output(this.getData().then((data) => data[key]));
        this.kubeconfig = outputOf("kubeconfig");
        this.controlPlaneEndpoint = outputOf("controlPlaneEndpoint");
        this.caCertificate = outputOf("caCertificate");
        this.caCertHash = outputOf("caCertHash");
        this.nodes = outputOf("nodes");
        this.certificatesEnd = outputOf("certificatesEnd");
        this.etcdSnapshotsKey = outputOf("etcdSnapshotsKey");
    }

    protected override async initialize(): Promise<ClusterData> {
        // Whoever waits for the URN finds the fields that the constructor sets after it has called this.
        const urn = await new Promise<string>((resolve) => this.urn.apply(resolve));
        const last = await lastOutputsOf(urn);
        const args = await opened(this.args);
        const config = configOf(this.name, isMap(args) ? args : {}, recorded(last.facts));
        const within = { parent: this, prefix: `${this.name}-` };
        const { cluster, isKnown, facts, keyOutput } = await makeCluster({
            config,
            last,
            within,
            createPlatform: (_, records, data) =>
                createHostsPlatform(config, endpointForNodes(config), records, data, {
                    ...this.machines(config),
                    ...within,
                }),
        });
        const { controlPlaneEndpoint, caCertificate, caCertHash, nodes, certificatesEnd } = cluster;
        const answers = isKnown ? cluster.completed : cluster.joined;
        const kubeconfig = pulumi.all([cluster.kubeconfig, answers]).apply(([text]) => text);
        const outputs = { kubeconfig, controlPlaneEndpoint, caCertificate, caCertHash, nodes, certificatesEnd, facts };
        this.registerOutputs({ ...outputs, ...keyOutput });
        return { ...outputs, etcdSnapshotsKey: pulumi.output(""), ...keyOutput };
    }

    /** The machines with what is known of them only when they are made. */
    private machines(config: ClusterConfig) {
        const hosts = Object.fromEntries(
            Object.keys(config.hosts).map((name) => [name, hostInputs(name, this.args.hosts[name])]),
        );
        const { controlPlaneEndpoint } = this.args;
        const balancer = hosts[loadBalancer];
        const ofBalancer =
            balancer === undefined || config.virtualAddress !== undefined
                ? endpointForNodes(config)
                : pulumi.interpolate`${balancer.address}:${apiServerPort}`;
        return {
            hosts,
            hostsKey: pulumi.output(this.args.hostsKey).apply(hostsKeys.hostsKey.read),
            endpoint:
                controlPlaneEndpoint === undefined
                    ? ofBalancer
                    : pulumi.output(controlPlaneEndpoint).apply(clusterKeys.controlPlaneEndpoint.read),
        };
    }
}

/** A machine as it is written, field by field. In programs of other languages it may be an output as a whole. */
function hostInputs(name: string, host: KubeadmHost | undefined): HostInputs {
    // The reader refuses what is no machine.
    const read = pulumi
        .output(host)
        .apply((value) => hostsKeys.hosts.read({ [name]: value as Json })[name] as HostSettings);
    return {
        address: read.address,
        host: read.apply(({ address, host: own }) => own ?? address),
        port: read.apply(({ port }) => port ?? sshPort),
        user: read.user,
        hostKey: read.hostKey,
    };
}
