import { crdKind, groupKind, type KubernetesObject, referenceTo } from "./objects";

interface ApiResource {
    readonly plural: string;
    /** The API server's preferred version for this kind, such as `apps/v1`. */
    readonly apiVersion: string;
    readonly isNamespaced: boolean;
}

/** The kinds that a cluster serves, keyed by kind and API group, such as "Deployment.apps". */
export type ApiResources = ReadonlyMap<string, ApiResource>;

/** Parses the output of `kubectl api-resources --no-headers`, whose second column may be empty. */
export function parseApiResources(table: string): ApiResources {
    return new Map(
        [...table.matchAll(/^(\S+) .*?(\S+) +(true|false) +(\S+)$/gm)].map(
            ([, plural = "", apiVersion = "", scope, kind = ""]) => [
                groupKind({ apiVersion, kind }),
                { plural, apiVersion, isNamespaced: scope === "true" },
            ],
        ),
    );
}

/**
 * Sets the namespace of namespaced objects to `fallback` if they have none, and clears it on cluster-scoped objects.
 * Objects of an unknown kind are left out.
 */
export function withNamespaces(
    objects: readonly KubernetesObject[],
    fallback: string,
    served: ApiResources,
): KubernetesObject[] {
    const defined = new Map(
        objects
            .filter(({ kind }) => kind === crdKind)
            .map(({ spec }) => {
                const {
                    group = "",
                    names,
                    scope,
                } = (spec ?? {}) as { group?: string; names?: { kind: string }; scope?: string };
                return [`${names?.kind ?? ""}.${group}`, scope === "Namespaced"];
            }),
    );
    return objects.flatMap((object) => {
        const isNamespaced = served.get(groupKind(object))?.isNamespaced ?? defined.get(groupKind(object));
        const namespace = isNamespaced ? (object.metadata.namespace ?? "") || fallback : undefined;
        return isNamespaced === undefined ? [] : [{ ...object, metadata: { ...object.metadata, namespace } }];
    });
}

/** A reference to a Kubernetes object, and its REST path. Both use an API version that the cluster serves. */
export interface Located {
    readonly object: KubernetesObject;
    readonly path: string;
}

/** Finds each object's API version and path. Omits objects of a kind that the cluster does not serve. */
export function locate(objects: readonly KubernetesObject[], served: ApiResources): Located[] {
    return objects.flatMap((object) => {
        const resource = served.get(groupKind(object));
        if (resource === undefined) {
            return [];
        }
        const reference = { ...referenceTo(object), apiVersion: resource.apiVersion };
        return [{ object: reference, path: apiPath(reference, resource.plural) }];
    });
}

export function apiPath(
    { apiVersion, metadata: { namespace, name } }: Pick<KubernetesObject, "apiVersion" | "metadata">,
    plural: string,
): string {
    const scope = namespace === undefined ? "" : `/namespaces/${namespace}`;
    return `/${apiVersion === "v1" ? "api" : "apis"}/${apiVersion}${scope}/${plural}/${name}`;
}
