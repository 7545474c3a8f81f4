import { messageOf } from "../../../config/values/readers";
import { withNamespaces } from "./apiResources";
import type { ClusterApi } from "./clusterApi";
import { crdKind, groupKind, type KubernetesObject, namespaceObject, parseObjects, titleOf, without } from "./objects";
import { foreignObjects, type ReleaseRecord, upgradedCrds } from "./ownership";
import type { DefaultClass, ManifestRelease } from "./release";
import { refuseUnusedSecrets, render } from "./render";
import { waitUntilReady } from "./waitUntilReady";

/** Transient errors that occur until a new CRD is served or a new webhook is running. */
const starting = /failed calling webhook|no matches for kind|could not find the requested resource/;
const conflict = /Apply failed with \d+ conflict/;

/**
 * Applies a set of manifests and returns their objects. Objects that are no longer in the manifests are deleted, but
 * only after the workloads are ready.
 */
export async function applyManifests(
    release: ManifestRelease,
    records: readonly ReleaseRecord[],
    api: ClusterApi,
): Promise<KubernetesObject[]> {
    const { name, defaultClass, retainedKinds = [] } = release;
    const classes = defaultClass === undefined ? [] : await api.list(defaultClass.kind);
    const wanted = await objectsOf(release, classes, api);
    const live = await api.get(wanted);
    const foreign = foreignObjects(name, live, records);
    const taken = [
        ...foreign.filter(({ kind }) => kind !== "Namespace"),
        ...(release.yieldsToOthers ? upgradedCrds(live, wanted) : []),
    ];
    if (taken.length > 0 && release.yieldsToOthers) {
        api.client.warn(
            `skipping this addon, because another tool or user has installed or upgraded ${titlesOf(taken)}; the existing objects are left unchanged`,
        );
        await api.saveRecord({ name, objects: [] });
        return [];
    }
    if (taken.length > 0) {
        throw new Error(`nothing was applied, because ${takeoverProblem(name, taken, records)}`);
    }
    const objects = without(wanted, foreign);
    for (const namespace of without(wanted, objects).filter(({ metadata }) => metadata.labels !== undefined)) {
        api.client.warn(`${titleOf(namespace)} exists already, so its labels were not applied`);
    }
    const before = records.find((each) => each.name === name);
    const record = { name, objects: before?.objects ?? [], retainedKinds };
    const dropped = without(record.objects, objects);
    // If the addon's IngressClass or StorageClass was deleted, treat this as a first installation. Only a first
    // installation makes the class the default.
    const hasClass = defaultClass === undefined || classes.some(({ metadata }) => metadata.name === defaultClass.name);
    const isInstalled = before?.isInstalled === true && hasClass;
    await api.saveRecord({ ...record, objects: [...objects, ...dropped], isInstalled });
    const first = objects.filter(({ kind }) => kind === "Namespace" || kind === crdKind);
    await apply(first, release, api);
    await apply(without(objects, first), release, api);
    if (defaultClass !== undefined && !isInstalled) {
        await makeDefault(defaultClass, classes, objects, api);
    }
    if (objects.some((object) => !api.served.has(groupKind(object)))) {
        await api.discover();
    }
    const isReady = await waitUntilReady(objects, release, api);
    await api.prune(record, isReady ? dropped : []);
    await api.saveRecord({ ...record, objects: isReady ? objects : [...objects, ...dropped], isInstalled: true });
    return objects;
}

function titlesOf(objects: readonly KubernetesObject[]): string {
    return `${objects.slice(0, 3).map(titleOf).join(", ")}${objects.length > 3 ? " and more" : ""}`;
}

function takeoverProblem(name: string, taken: readonly KubernetesObject[], records: readonly ReleaseRecord[]): string {
    const owner = records.find((record) => record.name !== name && without(taken, record.objects).length === 0);
    return owner === undefined
        ? `another tool or user has installed ${titlesOf(taken)}; uninstall those objects, or remove ${name} from the configuration`
        : `the addon ${owner.name} manages ${titlesOf(taken)}; ` +
              `first run an update that disables ${owner.name} or removes those objects from it`;
}

async function objectsOf(
    release: ManifestRelease,
    classes: readonly KubernetesObject[],
    api: ClusterApi,
): Promise<KubernetesObject[]> {
    const { namespace, defaultClass, overrides = [] } = release;
    const given = [...(await api.client.download(release.downloads)).flatMap(parseObjects), ...release.objects];
    if (given.length === 0) {
        throw new Error("the manifest has no objects");
    }
    refuseUnusedSecrets(given, release.secrets);
    const hasOthers = classes.some(({ metadata }) => metadata.name !== defaultClass?.name);
    const hasNamespace = given.some(({ kind, metadata }) => kind === "Namespace" && metadata.name === namespace);
    const objects = render(
        hasNamespace ? given : [namespaceObject(namespace), ...given],
        [...overrides, ...(hasOthers ? (defaultClass?.besideOthers ?? []) : [])],
        release,
    );
    let unknown: string[] = [];
    // Retry, because a newly installed Kubernetes operator may still be creating its CRDs.
    for await (const { isLast } of api.client.attempts(Math.min(60, release.timeoutSeconds))) {
        const placed = withNamespaces(objects, namespace, api.served);
        const known = new Set(placed.map(groupKind));
        unknown = objects
            .filter((object) => !known.has(groupKind(object)))
            .map(({ kind, apiVersion }) => `${kind} of ${apiVersion}`);
        if (unknown.length === 0) {
            return placed;
        }
        if (!isLast) {
            await api.discover();
        }
    }
    throw new Error(
        `nothing was applied, because the cluster does not serve the kind ${[...new Set(unknown)].join(", ")}; if another entry of charts or manifests installs the CRD, list that entry in \`after\``,
    );
}

async function apply(objects: readonly KubernetesObject[], release: ManifestRelease, api: ClusterApi): Promise<void> {
    let isForced = false;
    for await (const { isLast } of api.client.attempts(release.timeoutSeconds)) {
        try {
            await api.apply(objects, isForced);
            return;
        } catch (error) {
            const hasConflict = conflict.test(messageOf(error));
            if (isLast || !(hasConflict ? release.forceConflicts : starting.test(messageOf(error)))) {
                throw error;
            }
            if (hasConflict) {
                await api.client.saveEdits(await api.get(objects));
                isForced = true;
            }
        }
    }
}

async function makeDefault(
    { kind }: DefaultClass,
    classes: readonly KubernetesObject[],
    objects: readonly KubernetesObject[],
    api: ClusterApi,
): Promise<void> {
    const annotation = `${kind.toLowerCase()}.kubernetes.io/is-default-class`;
    const isDefault = ({ metadata: { annotations = {} } }: KubernetesObject): boolean =>
        Object.entries(annotations).some(([key, value]) => key.endsWith("/is-default-class") && value === "true");
    if (!classes.some(isDefault)) {
        await api.annotate(
            objects.filter((object) => object.kind === kind),
            `${annotation}=true`,
        );
    }
}
