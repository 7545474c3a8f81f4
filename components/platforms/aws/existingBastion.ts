import * as pulumi from "@pulumi/pulumi";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { RemoteScript } from "../../machine/remoteScript";
import { Script } from "../../machine/script";
import type { Connection, Machine } from "../../machine/machine";

const claimBastion = new Script("components/platforms/aws/claim-bastion.sh");

/**
 * Uses the user's own bastion as the SSH jump host and to run kubectl. Before any instance is created, this checks that
 * the bastion is reachable, has the required tools (such as curl and openssl), and does not belong to another cluster.
 */
export function existingBastion(
    name: string,
    { awsBastion, clusterName }: Pick<ClusterConfig, "awsBastion" | "clusterName">,
    privateKey: pulumi.Output<string>,
    opts: pulumi.CustomResourceOptions,
): Machine {
    if (awsBastion === undefined) {
        throw new Error("awsBastion is not set");
    }
    const { host, user, hostKey } = awsBastion;
    const connection: Connection = { host, user, hostKey, privateKey };
    const identity = pulumi.output(hostKey);
    const resource = new RemoteScript(
        name,
        {
            connection,
            identity,
            script: claimBastion,
            values: { NODE: "bastion", CLUSTER: clusterName },
            limitSeconds: 60,
            onUpdate: "run",
        },
        opts,
    );
    return {
        name: "bastion",
        role: "bastion",
        pool: "bastion",
        connection,
        address: pulumi.output(host),
        identity,
        resource,
    };
}
