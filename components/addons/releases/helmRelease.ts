import { gunzipSync } from "node:zlib";
import { withNamespaces } from "./apiResources";
import type { ClusterApi } from "./clusterApi";
import { idOf, type KubernetesObject, namespaceObject, parseObjects } from "./objects";
import { isOwn, isRetained, keepAnnotation, type ReleaseRecord } from "./ownership";
import { type ChartRelease, ownerKey } from "./release";
import { waitUntilReady } from "./waitUntilReady";

/**
 * Installs or upgrades a chart, and returns its objects. Helm fails if one of them already exists and is not part of
 * this release.
 */
export async function installChart(release: ChartRelease, api: ClusterApi): Promise<KubernetesObject[]> {
    const { name, namespace, isCilium = false } = release;
    const before = await revisionsOf(name, namespace, api);
    if (isForeign(name, before) && !isCilium) {
        throw new Error(
            `nothing was applied, because someone else has installed the Helm release ${namespace}/${name}; uninstall it, or remove the chart from the configuration`,
        );
    }
    const record = { name, chartNamespace: namespace, objects: [] };
    await api.saveRecord(record);
    if ((await api.get([namespaceObject(namespace)])).length === 0) {
        await api.apply([namespaceObject(namespace)], false);
    }
    // Annotate PVCs, PVs, CRDs and namespaces so that Helm keeps them even if the chart no longer renders them.
    const retained = await api.get(objectsOf(before, namespace, api).filter(isRetained));
    await api.annotate(
        retained.filter((object) => isOwn(record, object)),
        `${keepAnnotation}=keep`,
    );
    await api.client.helmUpgrade(release, [
        `--labels=${ownerKey}=${name}`,
        `--timeout=${release.timeoutSeconds}s`,
        "--history-max=5",
        // Pass --force-conflicts only on upgrades. A first install also applies the chart's `crds` folder, and could
        // overwrite CRDs that someone else owns.
        ...(release.forceConflicts && before.length > 0 ? ["--force-conflicts"] : []),
    ]);
    await api.discover();
    const objects = objectsOf((await revisionsOf(name, namespace, api)).slice(-1), namespace, api);
    await waitUntilReady(objects, release, api);
    return objects;
}

/** Removes a chart, but keeps its PVCs and CRDs. Unlike `helm uninstall`, runs no hooks: hooks often delete data. */
export async function removeChart(record: ReleaseRecord, namespace: string, api: ClusterApi): Promise<void> {
    const revisions = await revisionsOf(record.name, namespace, api);
    if (!isForeign(record.name, revisions)) {
        await api.prune(record, objectsOf(revisions, namespace, api));
        await api.delete(revisions);
    }
}

/** The Secrets in which Helm stores a release, oldest first. */
export async function revisionsOf(name: string, namespace: string, api: ClusterApi): Promise<KubernetesObject[]> {
    const secrets = await api.list("secrets", "--namespace", namespace, "--selector", `owner=helm,name=${name}`);
    const versionOf = ({ metadata }: KubernetesObject): number => Number(metadata.labels?.["version"]);
    return secrets.sort((one, other) => versionOf(one) - versionOf(other));
}

function isForeign(name: string, revisions: readonly KubernetesObject[]): boolean {
    return revisions.slice(-1).some(({ metadata }) => metadata.labels?.[ownerKey] !== name);
}

function objectsOf(revisions: readonly KubernetesObject[], namespace: string, api: ClusterApi): KubernetesObject[] {
    const objects = revisions.flatMap(({ data }) => {
        // Helm encodes the release in base64, and the API encodes the Secret's data again.
        const packed = Buffer.from(Buffer.from(data?.["release"] ?? "", "base64").toString(), "base64");
        const { manifest = "" } = JSON.parse(gunzipSync(packed).toString()) as { manifest?: string };
        return withNamespaces(parseObjects(manifest), namespace, api.served);
    });
    return [...new Map(objects.map((object) => [idOf(object), object])).values()];
}
