import * as pulumi from "@pulumi/pulumi";

type Outputs = Readonly<Record<string, unknown>>;

/** Re-exports a few outputs of the cluster's stack, so that an app can read them without the admin credentials. */
export = async (): Promise<Outputs> => {
    const config = new pulumi.Config();
    const [cluster, entry] = [config.require("cluster"), config.require("entry")];
    // Read the cluster's outputs with a built-in Pulumi function that stores nothing. A StackReference would copy all
    // of them, including the admin credentials, into this stack's state.
    const result: unknown = await pulumi.runtime.invoke("pulumi:pulumi:readStackOutputs", { name: cluster });
    const { kubeconfigs, controlPlaneEndpoint, nodes, apps } = fieldsOf(fieldsOf(result)["outputs"]);
    const kubeconfig: unknown = pulumi.runtime.unwrapRpcSecret(fieldsOf(kubeconfigs)[entry]);
    if (typeof kubeconfig !== "string") {
        throw new pulumi.RunError(
            `cannot read the kubeconfig ${entry} from stack ${cluster}; check that the stack was deployed with ${entry} in the config key "kubeconfigs", and that you can decrypt the stack's secrets`,
        );
    }
    return { kubeconfig: pulumi.secret(kubeconfig), controlPlaneEndpoint, nodes, apps };
};

/** Unwraps a map that may be a Pulumi secret. Returns {} if the map is missing. */
function fieldsOf(map: unknown): Outputs {
    return (pulumi.runtime.unwrapRpcSecret(map) ?? {}) as Outputs;
}
