import * as pulumi from "@pulumi/pulumi";

type Outputs = Readonly<Record<string, unknown>>;

/** Publishes what an app needs of a cluster, under the same names as the cluster's stack. */
export = async (): Promise<Outputs> => {
    const config = new pulumi.Config();
    const [cluster, entry] = [config.require("cluster"), config.require("entry")];
    // A StackReference would copy all outputs into this stack's state. This function of the engine stores nothing.
    const result: unknown = await pulumi.runtime.invoke("pulumi:pulumi:readStackOutputs", { name: cluster });
    const { kubeconfigs, controlPlaneEndpoint, nodes, apps } = fieldsOf(fieldsOf(result)["outputs"]);
    const kubeconfig: unknown = pulumi.runtime.unwrapRpcSecret(fieldsOf(kubeconfigs)[entry]);
    if (typeof kubeconfig !== "string") {
        throw new pulumi.RunError(
            `cannot read the kubeconfig ${entry} of stack ${cluster}; add it to the key kubeconfigs there and update that stack, or check that you can decrypt its secrets`,
        );
    }
    return { kubeconfig: pulumi.secret(kubeconfig), controlPlaneEndpoint, nodes, apps };
};

/** The fields of a map that may be missing, or wrapped as a secret. */
function fieldsOf(map: unknown): Outputs {
    return (pulumi.runtime.unwrapRpcSecret(map) ?? {}) as Outputs;
}
