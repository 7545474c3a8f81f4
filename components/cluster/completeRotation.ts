import type * as pulumi from "@pulumi/pulumi";
import { resolveKnown } from "../../base/resolveOutputs";
import { builtInAddons } from "../../config/addons";
import type { AdminClient } from "../addons/releases/adminClient";
import { ClusterApi } from "../addons/releases/clusterApi";
import type { KubernetesObject } from "../addons/releases/objects";
import { ownerKey } from "../addons/releases/release";
import { releaseStep } from "../addons/releases/releaseAddon";
import type { PhaseArgs } from "./clusterArgs";

/**
 * Completes a key rotation phase once all nodes are updated: updates the CAs that extension API servers trust, and
 * restarts the built-in addons if necessary.
 */
export function completeRotation(args: PhaseArgs, members: readonly pulumi.Resource[]): pulumi.CustomResource[] {
    const { name, parent, config, context, now, snapshot } = args;
    const { rotation } = context.pki;
    if (rotation === undefined) {
        return [];
    }
    const run = async (client: AdminClient): Promise<string> => {
        const data = await resolveKnown({
            "client-ca-file": context.pki.ca("kubernetes").bundlePem,
            "requestheader-client-ca-file": context.pki.ca("front-proxy").bundlePem,
        });
        await waitUntilPublished(client, data["client-ca-file"]);
        // Make extension API servers, such as metrics-server, trust only the current CAs. Kubernetes adds new CAs to
        // this ConfigMap, but never removes old ones.
        const object = ["--namespace", "kube-system", "configmap", "extension-apiserver-authentication"];
        await client.kubectl(["patch", ...object, "--patch", JSON.stringify({ data })]);
        // Restart the addons after an etcd restore too: their pods may have loaded an outdated CA from the restored
        // ConfigMap kube-root-ca.crt.
        if (rotation.phase === "trust" || snapshot.checksum !== "") {
            await restartAddons(client, [...builtInAddons(config), config.cni], now);
        }
        return "";
    };
    const step = { subject: "rotation", context, revision: `${rotation.count}: ${rotation.phase}` };
    return [releaseStep(`${name}-rotation`, step, run, { parent, dependsOn: [...members] })];
}

async function waitUntilPublished(client: AdminClient, bundle: string): Promise<void> {
    const flags = ["--namespace", "kube-system", "--field-selector", "metadata.name=kube-root-ca.crt"];
    for await (const { isLast } of client.attempts(300)) {
        const [published] = await new ClusterApi(client).list("configmaps", ...flags);
        if (published?.data?.["ca.crt"]?.trim() === bundle.trim()) {
            return;
        }
        if (isLast) {
            throw new Error(
                "timed out waiting for kube-controller-manager to write the current CAs to the ConfigMap kube-system/kube-root-ca.crt; run npm run status",
            );
        }
    }
}

/** Restarts the built-in addons, because programs built with client-go 1.35 or older read the CA only at startup. */
async function restartAddons(client: AdminClient, addons: readonly string[], now: string): Promise<void> {
    const all = await new ClusterApi(client).list(
        "daemonsets,deployments",
        "--all-namespaces",
        "--show-managed-fields",
    );
    // Like `kubectl rollout restart`, but with one timestamp for all workloads. CoreDNS runs as both a Deployment and a
    // DaemonSet, and different timestamps would make their pod templates drift apart.
    const metadata = { annotations: { "kubectl.kubernetes.io/restartedAt": now } };
    const patch = [
        "--field-manager",
        "kubectl-rollout",
        "--patch",
        JSON.stringify({ spec: { template: { metadata } } }),
    ];
    // Restart kube-proxy first, because the other addons need it to reach the API server.
    const rank = (workload: KubernetesObject): number => (workload.metadata.name === "kube-proxy" ? 0 : 1);
    const workloads = all.filter((each) => isBuiltIn(each, addons)).sort((one, other) => rank(one) - rank(other));
    for (const { kind, metadata: own } of workloads) {
        const object = ["--namespace", own.namespace ?? "", `${kind}/${own.name}`];
        client.progress(`restarting ${own.name}`);
        await client.kubectl(["patch", ...object, ...patch]);
        await client.kubectl(["rollout", "status", ...object, "--timeout", "600s"]).catch(() => {
            client.warn(`${own.name} is still restarting; let its rollout finish before the next update`);
        });
    }
}

/** Whether a workload belongs to kubeadm or to a built-in addon. False for the user's `charts` and `manifests`. */
export function isBuiltIn({ metadata }: KubernetesObject, addons: readonly string[]): boolean {
    const release = metadata.annotations?.[ownerKey] ?? metadata.annotations?.["meta.helm.sh/release-name"];
    return release === undefined
        ? (metadata.managedFields ?? []).some(({ manager }) => ["kubeadm", "pulumi-kubeadm"].includes(manager))
        : addons.includes(release);
}
