import { createHash } from "node:crypto";
import * as pulumi from "@pulumi/pulumi";
import type { Admin } from "../machine/peers";
import { type ScriptStep, scriptStep } from "../machine/peerScript";
import { idAsTrigger } from "../machine/remoteScript";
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
    readonly admin: Admin;
    readonly adminKubeconfig: pulumi.Output<string>;
    /** Whether the cluster has a single node. Such a cluster needs no CoreDNS DaemonSet. */
    readonly hasOneNode: boolean;
    /** settle-dns.sh runs again whenever the ID of one of these resources changes. */
    readonly follows: readonly pulumi.CustomResource[];
    /** The settings of CoreDNS and kube-proxy. settle-dns.sh runs again when they change. */
    readonly settings: unknown;
}

/**
 * Deploys a CoreDNS pod to each node, then waits until CoreDNS and every changed addon have a ready pod.
 * Runs after all node changes, because an addon may be down until the last node is updated.
 */
export function settleDns(
    name: string,
    members: readonly pulumi.CustomResource[],
    { admin, adminKubeconfig, hasOneNode, follows, settings }: DnsArgs,
    opts: pulumi.CustomResourceOptions,
): ScriptStep {
    const checksum = createHash("sha256").update(JSON.stringify(settings)).digest("hex").slice(0, 12);
    return scriptStep(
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
