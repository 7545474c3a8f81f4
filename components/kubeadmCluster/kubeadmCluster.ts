import * as pulumi from "@pulumi/pulumi";
import { apiServerPort } from "../../base/ports";
import { parseFacts } from "../changes/clusterFacts";
import { resourcesOfStack } from "../changes/lastOutputs";
import type { Cluster } from "../cluster/cluster";
import { sshPort } from "../machine/machine";
import type { HostInputs } from "../platforms/hosts/machine";
import { createHostsPlatform } from "../platforms/hosts/platform";
import { endpointMachine } from "../platforms/hosts/rules";
import { hostsKeys, type HostSettings } from "../platforms/hosts/settings";
import { endpointForNodes } from "../platforms/platforms";
import type { ClusterConfig } from "../../config/clusterConfig";
import { clusterKeys } from "../../config/keys";
import type { Json } from "../../config/values/readers";
import { makeCluster } from "./makeCluster";
import type { KubeadmApps, KubeadmClusterArgs, KubeadmHost } from "./args";
import { refuseSecretAddons } from "./addonArgs";
import { configOf } from "./configOf";
import { secretDependingOnlyOn } from "./dependents";
import { componentType, findInState } from "./findInState";
import { resolveOutputs } from "../../base/resolveOutputs";
import { isMap } from "./values";

// Do not rename this interface: its name appears in the Pulumi schema and in the SDKs generated for other languages.
interface NodeFacts {
    /** The machine's name in `hosts`. */
    name: string;
    /** The node's name in Kubernetes and etcd, if it differs from `name`. */
    nodeName?: string;
    role: string;
    address: string;
    version: string;
}

export type KubeadmNode = NodeFacts;

interface ClusterData extends Pick<
    Cluster,
    "kubeconfig" | "controlPlaneEndpoint" | "caCertificate" | "caCertHash" | "nodes" | "certificatesEnd"
> {
    readonly kubeconfigs: pulumi.Output<Record<string, string>>;
    readonly etcdSnapshotsKey: pulumi.Output<string>;
    readonly apps: pulumi.Output<KubeadmApps>;
    /** A description of the cluster as deployed. The next `pulumi up` uses it to detect config changes. */
    readonly facts: pulumi.Output<unknown>;
}

/** A highly available Kubernetes cluster on existing machines, or on machines that the same program creates. */
export class KubeadmCluster extends pulumi.ComponentResource {
    /** An administrator's kubeconfig. Resolves when the API server responds and all nodes have joined. Secret. */
    readonly kubeconfig: pulumi.Output<string>;
    /** A kubeconfig for each entry of the argument `kubeconfigs`, by name. Secret. */
    readonly kubeconfigs: pulumi.Output<Record<string, string>>;
    /** `host:port` of the API server, as the nodes reach it. */
    readonly controlPlaneEndpoint: pulumi.Output<string>;
    /** The cluster's CA certificate, in PEM format. */
    readonly caCertificate: pulumi.Output<string>;
    readonly caCertHash: pulumi.Output<string>;
    readonly nodes: pulumi.Output<NodeFacts[]>;
    /** For each control plane node, the date on which the first of its certificates expires. */
    readonly certificatesEnd: pulumi.Output<Record<string, string>>;
    /** The key that decrypts etcd snapshots in S3; empty if uploads were never enabled. Secret. */
    readonly etcdSnapshotsKey: pulumi.Output<string>;
    /** The ingress address, and the IngressClass, GatewayClass and StorageClass names for applications to use. */
    readonly apps: pulumi.Output<KubeadmApps>;

    constructor(
        private readonly name: string,
        private readonly args: KubeadmClusterArgs,
        opts?: pulumi.ComponentResourceOptions,
    ) {
        // Register no inputs, because Pulumi would store them in plain text.
        // Also, if inputs changed and the update failed, Pulumi would drop this component's previous outputs. The next
        // update needs those outputs to detect config changes.
        super(componentType, name, {}, opts);
        // Create a separate Pulumi output for each field. In a combined output, one secret would make all fields
        // secret.
        const outputOf = <Key extends keyof ClusterData>(key: Key) =>
            pulumi.output(this.getData().then((data: ClusterData) => data[key]));
        this.kubeconfig = outputOf("kubeconfig");
        this.kubeconfigs = outputOf("kubeconfigs");
        this.controlPlaneEndpoint = outputOf("controlPlaneEndpoint");
        this.caCertificate = outputOf("caCertificate");
        this.caCertHash = outputOf("caCertHash");
        this.nodes = outputOf("nodes");
        this.certificatesEnd = outputOf("certificatesEnd");
        this.apps = outputOf("apps");
        this.etcdSnapshotsKey = outputOf("etcdSnapshotsKey");
    }

    /** @internal */
    protected override async initialize(): Promise<ClusterData> {
        // The base constructor calls this method before `this.name` and `this.args` are set. Awaiting the URN lets the
        // constructor finish first.
        const urn = await new Promise<string>((resolve) => this.urn.apply(resolve));
        const all = await resourcesOfStack();
        const args = await resolveOutputs(this.args).then((value) => (isMap(value) ? value : {}));
        const { last, resources } = findInState(all, urn, args["hosts"]);
        await refuseSecretAddons(this.name, this.args);
        const config = configOf(this.name, args, parseFacts(last.facts));
        const within = { parent: this, prefix: `${this.name}-` };
        const { cluster, anchor, isKnown, facts, nodes, access, keyOutput, appsOutput } = await makeCluster({
            config,
            last,
            resources,
            within,
            createPlatform: (_, records, data) =>
                createHostsPlatform(config, endpointForNodes(config), records, data, {
                    ...this.machines(config),
                    ...within,
                }),
        }).catch((error: unknown) => {
            // A stack may have several clusters, so say which one refused the change.
            throw pulumi.RunError.isInstance(error)
                ? new pulumi.RunError(`KubeadmCluster ${this.name}: ${error.message}`)
                : error;
        });
        const { controlPlaneEndpoint, caCertificate, caCertHash, certificatesEnd } = cluster;
        const ready = isKnown ? cluster.completed : cluster.joined;
        const whenReady = (value: pulumi.Input<string>): pulumi.Output<string> =>
            secretDependingOnlyOn(
                anchor,
                pulumi.all([pulumi.output(value), ready]).apply(([text]) => text),
            );
        const kubeconfig = whenReady(cluster.kubeconfig);
        // Use one output per kubeconfig, so that adding a kubeconfig does not make the others unknown in a preview.
        const named = Object.keys(config.kubeconfigs ?? {}).map((name): [string, pulumi.Output<string>] => [
            name,
            whenReady(cluster.kubeconfigs?.[name] ?? ""),
        ]);
        const kubeconfigs = pulumi.secret(Object.fromEntries(named));
        const outputs = { kubeconfig, controlPlaneEndpoint, caCertificate, caCertHash, nodes, certificatesEnd, facts };
        this.registerOutputs({
            ...outputs,
            ...(named.length === 0 ? {} : { kubeconfigs }),
            access,
            ...keyOutput,
            ...appsOutput,
            ...apiServerOutput(config, args),
        });
        return {
            ...outputs,
            kubeconfigs,
            etcdSnapshotsKey: pulumi.output(""),
            apps: pulumi.output({}),
            ...keyOutput,
            ...appsOutput,
        };
    }

    /**
     * Returns the hosts, the SSH private key and the control plane endpoint. They are Pulumi outputs because their
     * values may be unknown until the machines exist.
     */
    private machines(config: ClusterConfig) {
        const hosts = Object.fromEntries(
            Object.keys(config.hosts).map((name) => [name, hostInputs(name, this.args.hosts[name])]),
        );
        const { controlPlaneEndpoint, hostsKey, hostsJumpHost } = this.args;
        const front = hosts[endpointMachine(config)];
        const defaultEndpoint =
            front === undefined || config.virtualAddress !== undefined
                ? endpointForNodes(config)
                : pulumi.interpolate`${front.address}:${apiServerPort}`;
        return {
            hosts,
            hostsKey: hostsKey === undefined ? undefined : pulumi.output(hostsKey).apply(hostsKeys.hostsKey.read),
            jumpHost: hostsJumpHost && pulumi.output(hostsJumpHost).apply(hostsKeys.hostsJumpHost.read),
            endpoint:
                controlPlaneEndpoint === undefined
                    ? defaultEndpoint
                    : pulumi.output(controlPlaneEndpoint).apply(clusterKeys.controlPlaneEndpoint.read),
        };
    }
}

/**
 * Builds the component output `apiServer`, which lets Pulumi policies check the API server before the machines exist.
 * Returns `{}` if its values are unknown in a preview.
 */
function apiServerOutput(config: ClusterConfig, args: Readonly<Record<string, unknown>>): pulumi.Inputs {
    const sources = ["kubernetesVersion", "apiServerExtraArgs", "hardened", "encryptionKeyVersion"];
    return sources.some((key) => pulumi.containsUnknowns(args[key]))
        ? {}
        : { apiServer: { version: `v${config.kubernetesVersion}`, flags: Object.keys(config.apiServerExtraArgs) } };
}

/**
 * Validates an entry of `hosts` and returns one output per field. The entry itself may be an output when the component
 * is used from another language, such as Python.
 */
function hostInputs(name: string, host: KubeadmHost | undefined): HostInputs {
    // The casts are safe: `hostsKeys.hosts.read` validates the host, and throws if it is invalid.
    const read = pulumi
        .output(host)
        .apply((value) => hostsKeys.hosts.read({ [name]: value as Json })[name] as HostSettings);
    return {
        address: read.address,
        ipv6Address: read.apply(({ ipv6Address }) => ipv6Address ?? ""),
        host: read.apply(({ address, host: own }) => own ?? address),
        port: read.apply(({ port }) => port ?? sshPort),
        user: read.user,
        hostKey: read.hostKey,
    };
}
