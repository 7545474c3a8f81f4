import * as pulumi from "@pulumi/pulumi";
import type { Machine } from "../machine/machine";
import { idAsTrigger, RemoteScript } from "../machine/remoteScript";
import { Script } from "../machine/script";
import { nodeDnsPatch } from "./nodeDns";

const script = new Script("components/addons/settle-dns.sh", "kubectl.sh", "pods.sh");

export interface DnsArgs {
    readonly admin: Machine;
    readonly adminKubeconfig: pulumi.Output<string>;
    /** Whether the cluster is configured with a single node, which already runs all CoreDNS pods. */
    readonly hasOneNode: boolean;
}

/**
 * Deploys CoreDNS to every node and waits for a ready pod. This runs after all node changes, because DNS may be down
 * until the last node is updated.
 */
export function settleDns(
    name: string,
    members: readonly pulumi.CustomResource[],
    { admin, adminKubeconfig, hasOneNode }: DnsArgs,
    opts: pulumi.CustomResourceOptions,
): RemoteScript {
    return new RemoteScript(
        name,
        {
            connection: admin.connection,
            identity: pulumi.all(members.map(idAsTrigger)).apply((ids) => ids.join(" ")),
            script,
            values: {
                NODE: "the cluster",
                NODE_DNS: hasOneNode ? "" : nodeDnsPatch(),
                KUBECONFIG_TEXT: adminKubeconfig,
            },
            limitSeconds: 600,
            onUpdate: "run",
        },
        { ...opts, dependsOn: [...members], hideDiffs: ["triggers"] },
    );
}
