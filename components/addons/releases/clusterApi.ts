import type { AdminClient } from "./adminClient";
import { type ApiResources, locate, parseApiResources } from "./apiResources";
import { type KubernetesObject, referenceTo } from "./objects";
import { deletionRounds, type ReleaseRecord } from "./ownership";
import { fieldManager, ownerKey } from "./release";

/** The kubectl operations needed to install and remove charts and manifests. */
export class ClusterApi {
    /** The kinds that the API server listed in the last call of `discover`. */
    served: ApiResources = new Map();

    constructor(readonly client: AdminClient) {}

    /** Waits for the API server, and reads the kinds that it serves. */
    async discover(): Promise<void> {
        this.served = parseApiResources(await this.client.kubectl(["api-resources", "--no-headers"]));
        if (!this.served.has("ConfigMap.") || !this.served.has("Deployment.apps")) {
            throw new Error("kubectl api-resources returned an empty or incomplete list");
        }
    }

    /** Fetches the live version of each object, and omits objects that do not exist. */
    async get(objects: readonly KubernetesObject[]): Promise<KubernetesObject[]> {
        const references = locate(objects, this.served).map(({ object }) => object);
        const args = ["get", "--ignore-not-found", "--show-managed-fields", "--output", "json"];
        return references.length === 0 ? [] : itemsOf(await this.client.kubectl(args, references));
    }

    async list(resource: string, ...flags: readonly string[]): Promise<KubernetesObject[]> {
        return itemsOf(await this.client.kubectl(["get", resource, ...flags, "--output", "json"]));
    }

    async apply(objects: readonly KubernetesObject[], isForced: boolean): Promise<void> {
        const flags = ["--field-manager", fieldManager, "--validate=false", `--force-conflicts=${String(isForced)}`];
        await this.each(["apply", "--server-side", ...flags], objects);
    }

    /**
     * Sets an annotation that later calls of `apply` preserve, because `kubectl annotate` has its own field manager.
     */
    async annotate(objects: readonly KubernetesObject[], annotation: string): Promise<void> {
        await this.each(["annotate", "--overwrite", annotation], objects.map(referenceTo));
    }

    async delete(objects: readonly KubernetesObject[]): Promise<void> {
        await this.each(["delete", "--ignore-not-found", "--timeout", "300s"], objects.map(referenceTo));
    }

    /** Deletes the objects, except those that the release no longer owns or that must be kept, such as PVCs. */
    async prune(record: ReleaseRecord, objects: readonly KubernetesObject[]): Promise<void> {
        for (const round of deletionRounds(record, await this.get(objects))) {
            await this.delete(round);
        }
    }

    /** Reads the ConfigMaps that record each installed chart or set of manifests, oldest first. */
    async records(): Promise<ReleaseRecord[]> {
        const flags = [
            "--namespace",
            "kube-system",
            "--selector",
            ownerKey,
            "--sort-by",
            ".metadata.creationTimestamp",
        ];
        return (await this.list("configmaps", ...flags)).map(({ metadata, data }) => {
            try {
                return JSON.parse(data?.["record"] ?? "") as ReleaseRecord;
            } catch {
                throw new Error(`the ConfigMap kube-system/${metadata.name} is damaged; delete it`);
            }
        });
    }

    saveRecord(record: ReleaseRecord): Promise<void> {
        return this.apply([configMapOf(record)], true);
    }

    deleteRecord(record: ReleaseRecord): Promise<void> {
        return this.delete([configMapOf(record)]);
    }

    private async each(args: readonly string[], objects: readonly KubernetesObject[]): Promise<void> {
        if (objects.length > 0) {
            await this.client.kubectl(args, objects);
        }
    }
}

function configMapOf(record: ReleaseRecord): KubernetesObject {
    return {
        apiVersion: "v1",
        kind: "ConfigMap",
        metadata: {
            name: `pulumi-kubeadm-addon-${record.name}`,
            namespace: "kube-system",
            labels: { [ownerKey]: record.name },
        },
        data: { record: JSON.stringify({ ...record, objects: record.objects.map(referenceTo) }) },
    };
}

/** Parses only the last JSON document in kubectl's output. Earlier ones come from failed attempts that were retried. */
function itemsOf(output: string): KubernetesObject[] {
    if (!/^\{/m.test(output)) {
        return [];
    }
    const object = JSON.parse(output.slice(output.lastIndexOf("\n{") + 1)) as KubernetesObject;
    return object.kind === "List" ? (object["items"] as KubernetesObject[]) : [object];
}
