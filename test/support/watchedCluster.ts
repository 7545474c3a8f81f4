import type * as pulumi from "@pulumi/pulumi";
import { KubeadmCluster } from "../../components/kubeadmCluster/kubeadmCluster";

/** A KubeadmCluster that shows its data and the outputs that it registers. */
export class WatchedCluster extends KubeadmCluster {
    readonly data = this.getData() as Promise<{ readonly facts: pulumi.Output<unknown> }>;
    registered: pulumi.Inputs = {};

    /** The SDK calls this once more after `initialize`, without outputs. */
    protected override registerOutputs(outputs?: pulumi.Inputs): void {
        this.registered = { ...this.registered, ...outputs };
        super.registerOutputs(outputs);
    }
}
