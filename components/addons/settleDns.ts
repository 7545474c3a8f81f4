import { createHash } from "node:crypto";
import * as pulumi from "@pulumi/pulumi";
import type { Machine } from "../machine/machine";
import { idAsTrigger, RemoteScript } from "../machine/remoteScript";
import { Script } from "../machine/script";
import { nodeDnsPatch } from "./nodeDns";

const script = new Script(
    "components/addons/settle-dns.sh",
    "kubectl.sh",
    "pods.sh",
    "edits.sh",
    "addon.sh",
    "addon-readiness.sh",
);

export interface DnsArgs {
    readonly admin: Machine;
    readonly adminKubeconfig: pulumi.Output<string>;
    /** Whether the cluster is configured with a single node. Larger clusters get an extra CoreDNS DaemonSet. */
    readonly hasOneNode: boolean;
    /** settle-dns.sh runs again whenever the ID of one of these resources changes. */
    readonly follows: readonly pulumi.CustomResource[];
    /** The settings of CoreDNS and kube-proxy. settle-dns.sh runs again when they change. */
    readonly settings: unknown;
}

/**
 * Finishes setting up DNS, and waits until CoreDNS and all new or updated addons have a ready pod. A CoreDNS DaemonSet
 * is added alongside kubeadm's Deployment, so that each node can answer its own DNS queries.
 * Runs after all node changes, because an addon may be down until the last node is updated.
 */
export function settleDns(
    name: string,
    members: readonly pulumi.CustomResource[],
    { admin, adminKubeconfig, hasOneNode, follows, settings }: DnsArgs,
    opts: pulumi.CustomResourceOptions,
): RemoteScript {
    const checksum = createHash("sha256").update(JSON.stringify(settings)).digest("hex").slice(0, 12);
    return new RemoteScript(
        name,
        {
            connection: admin.connection,
            identity: pulumi.all(follows.map(idAsTrigger)).apply((ids) => [checksum, ...ids].join(" ")),
            script,
            values: {
                NODE: "the cluster",
                NODE_DNS: hasOneNode ? "" : nodeDnsPatch(),
                KUBECONFIG_TEXT: adminKubeconfig,
            },
            limitSeconds: 1200,
            onUpdate: "run",
        },
        { ...opts, dependsOn: [...members, ...follows], hideDiffs: ["triggers"] },
    );
}
