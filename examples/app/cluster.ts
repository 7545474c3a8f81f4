import * as pulumi from "@pulumi/pulumi";

/** The part of the cluster's output `nodes` that is used here. */
interface NodeFacts {
    readonly name: string;
    readonly role: string;
    readonly address: string;
}

// The config key `cluster` should name a stack of the ./access project, which re-exports only the outputs that an app
// needs. A StackReference to the cluster's own stack would copy its admin credentials into this stack's state.
const cluster = new pulumi.StackReference(new pulumi.Config().require("cluster"));

// A StackReference's outputs are untyped, so the callback declares the type.
const workerNodes = cluster.requireOutput("nodes").apply((nodes: NodeFacts[]) => {
    const found = nodes.filter(({ role }) => role === "worker");
    // In a cluster without workers, pods run on the control planes.
    return found.length > 0 ? found : nodes.filter(({ role }) => role === "control-plane");
});

/** The kubeconfig for a Kubernetes provider. It remains a Pulumi secret in this stack. */
export const kubeconfig = cluster.requireOutput("kubeconfig");

/** The API server's URL for pods and for machines in the cluster's network. */
export const apiServer = pulumi.interpolate`https://${cluster.requireOutput("controlPlaneEndpoint")}`;

/** The nodes that run the app. */
export const workers = workerNodes.apply((nodes) => nodes.map(({ name }) => name));

/** The IP addresses at which clients outside the cluster reach the workers. */
export const workerAddresses = workerNodes.apply((nodes) => nodes.map(({ address }) => address));

/** The cluster's ingress URL and StorageClass. Empty unless the cluster's config enables `ingress` or `storage`. */
export const apps = cluster
    .getOutput("apps")
    .apply((found?: { httpUrl?: string; storageClass?: string }) => found ?? {});
