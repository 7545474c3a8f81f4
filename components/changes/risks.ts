/*
 * Finds Kubernetes objects that could disrupt an update, such as a PodDisruptionBudget that blocks drains. Used by
 * `npm run status` and by the pre-upgrade checks.
 */
import { minorOf } from "../../base/kubernetes";
import { compareVersions } from "../../config/values/version";
import { quote } from "../machine/script";

/** The pre-upgrade checks and `npm run status` ignore objects that have this annotation set to "true". */
export const ignoreAnnotation = "pulumi-kubeadm/ignore";

export interface Risk {
    readonly what: string;
    readonly advice: string;
    /** Whether this problem already causes requests to the cluster to fail. */
    readonly isFailing: boolean;
    /** Which upgrades would get stuck on this problem: all, or only minor version upgrades (which drain nodes). */
    readonly stops?: "all" | "minor";
}

/** GETs these API paths, and returns the bodies in the same order; undefined for a path that does not exist. */
export type ReadApi = (paths: readonly string[]) => Promise<readonly (string | undefined)[]>;

interface Metadata {
    readonly name: string;
    readonly namespace?: string;
    readonly annotations?: Readonly<Record<string, string>>;
    readonly ownerReferences?: readonly unknown[];
}

interface ServiceReference {
    readonly namespace: string;
    readonly name: string;
}

interface WebhookConfiguration {
    readonly metadata: Metadata;
    readonly webhooks?: readonly {
        readonly name: string;
        readonly failurePolicy: string;
        readonly clientConfig: { readonly service?: ServiceReference };
        readonly rules?: readonly { readonly apiGroups: readonly string[]; readonly resources?: readonly string[] }[];
    }[];
}

interface EndpointSlice {
    readonly metadata: Metadata;
    readonly endpoints?: readonly { readonly conditions?: { readonly ready?: boolean } }[] | null;
}

interface Budget {
    readonly metadata: Metadata;
    readonly spec: { readonly unhealthyPodEvictionPolicy?: string };
    readonly status: Readonly<
        Record<"disruptionsAllowed" | "currentHealthy" | "desiredHealthy" | "expectedPods", number>
    >;
}

interface ApiService {
    readonly metadata: Metadata;
    readonly status: { readonly conditions?: readonly { readonly status: string; readonly message?: string }[] };
}

/** The API groups and resources that drains and addon updates write to. */
const groupsOfUpgrade = ["*", "", "apps", "policy", "rbac.authorization.k8s.io", "coordination.k8s.io"];
const resourcesOfUpgrade =
    /^(\*|pods|nodes|configmaps|service|daemonsets|deployments|replicasets|(cluster)?role|leases)/;

/** Finds problems that could disrupt the cluster or its next upgrade. `version` is the running Kubernetes version. */
export async function findRisks(read: ReadApi, version: string): Promise<Risk[]> {
    const [validating, mutating, budgets, services, metrics = ""] = await read([
        "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations",
        "/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations",
        "/apis/policy/v1/poddisruptionbudgets",
        "/apis/apiregistration.k8s.io/v1/apiservices",
        "/metrics",
    ]);
    const webhooks = [...failClosed("validating", validating), ...failClosed("mutating", mutating)];
    const paths = [...new Set(webhooks.map(({ path }) => path))];
    const slices = paths.length === 0 ? [] : await read(paths);
    return [
        ...webhooks.filter(({ path }) => hasNoEndpoint(slices[paths.indexOf(path)])).map(({ risk }) => risk),
        ...itemsOf<Budget>(budgets).flatMap(budgetRisk),
        ...itemsOf<ApiService>(services).flatMap(apiServiceRisk),
        ...removedApis(metrics, version),
    ];
}

/** Whether an upgrade between these versions would get stuck on a problem that `findRisks` found. */
export function stopsUpgrade({ stops }: Risk, from: string, to: string): boolean {
    return stops === "all" || (stops === "minor" && minorOf(from) !== minorOf(to));
}

function itemsOf<T extends { readonly metadata: Metadata }>(body: string | undefined): T[] {
    const { items = [] } = JSON.parse(body ?? "{}") as { items?: T[] };
    return items.filter(({ metadata }) => metadata.annotations?.[ignoreAnnotation] !== "true");
}

/**
 * Finds the webhooks that have `failurePolicy: Fail` and call a Service. For each, returns the API path of the
 * Service's EndpointSlices, and the risk to report if no endpoint is ready.
 */
function failClosed(type: string, body: string | undefined): { path: string; risk: Risk }[] {
    return itemsOf<WebhookConfiguration>(body).flatMap(({ metadata, webhooks = [] }) =>
        webhooks.flatMap(({ name, failurePolicy, clientConfig: { service }, rules = [] }) => {
            if (failurePolicy !== "Fail" || service === undefined || rules.length === 0) {
                return [];
            }
            const query = new URLSearchParams({ labelSelector: `kubernetes.io/service-name=${service.name}` });
            const isInTheWay = rules.some(
                ({ apiGroups, resources = ["*"] }) =>
                    apiGroups.some((each) => groupsOfUpgrade.includes(each)) &&
                    resources.some((each) => resourcesOfUpgrade.test(each)),
            );
            return {
                path: `/apis/discovery.k8s.io/v1/namespaces/${encodeURIComponent(service.namespace)}/endpointslices?${query.toString()}`,
                risk: {
                    what: `the webhook ${name} rejects all requests that it matches, because its Service ${service.namespace}/${service.name} has no ready endpoint`,
                    advice: `start the webhook's pods; if the webhook was uninstalled, run npm run kubectl -- delete ${type}webhookconfiguration ${metadata.name}`,
                    isFailing: true,
                    ...(isInTheWay ? { stops: "all" as const } : {}),
                },
            };
        }),
    );
}

function hasNoEndpoint(body: string | undefined): boolean {
    const endpoints = itemsOf<EndpointSlice>(body).flatMap((slice) => slice.endpoints ?? []);
    return body !== undefined && endpoints.every(({ conditions }) => conditions?.ready === false);
}

function budgetRisk({ metadata: { namespace = "", name, ownerReferences }, spec, status }: Budget): Risk[] {
    const protectsPods =
        status.currentHealthy > 0 || (status.expectedPods > 0 && spec.unhealthyPodEvictionPolicy !== "AlwaysAllow");
    if (status.disruptionsAllowed > 0 || !protectsPods) {
        return [];
    }
    // Quote the name for the shell if needed. Unlike most object names, a PodDisruptionBudget's name may contain shell
    // metacharacters.
    const argument = /^[\w.-]+$/.test(name) ? name : quote(name);
    return [
        {
            what: `the PodDisruptionBudget ${namespace}/${name} allows no disruption (${status.currentHealthy} pods are healthy, ${status.desiredHealthy} required), so it blocks drains`,
            advice: `add a replica or relax the budget; if the application's operator moves these pods when their node is cordoned, skip this check with npm run kubectl -- annotate poddisruptionbudget --namespace ${namespace} ${argument} ${ignoreAnnotation}=true`,
            isFailing: false,
            // This budget would block the drains of a minor version upgrade. Exempt budgets that have an owner:
            // a database operator, for example, often blocks evictions and moves its pods off cordoned nodes itself.
            ...(ownerReferences === undefined ? { stops: "minor" as const } : {}),
        },
    ];
}

function apiServiceRisk({ metadata: { name }, status: { conditions = [] } }: ApiService): Risk[] {
    return conditions
        .filter(({ status }) => status === "False")
        .map(({ message = "" }) => ({
            what: `the APIService ${name} is unavailable, so namespaces cannot be deleted: ${message}`,
            advice: `start the pods that serve this API; if they were uninstalled, run npm run kubectl -- delete apiservice ${name}`,
            isFailing: true,
        }));
}

/**
 * Finds APIs that are in use but will be removed in the next minor version, using the metric
 * apiserver_requested_deprecated_apis. The findings never block an upgrade, because they can be false alarms: the
 * metric covers all requests since the API server started, even those from Kubernetes' own controllers.
 */
function removedApis(metrics: string, version: string): Risk[] {
    const next = minorOf(version).replace(/\d+$/, (minor) => String(Number(minor) + 1));
    const texts = (metrics.match(/^apiserver_requested_deprecated_apis\{.*/gm) ?? []).flatMap((line) => {
        const label = (name: string): string => new RegExp(`[{,]${name}="([^"]*)"`).exec(line)?.[1] ?? "";
        const api = `${label("resource")} of ${[label("group"), label("version")].filter(Boolean).join("/")}`;
        const removed = label("removed_release");
        return removed !== "" && compareVersions(removed, next) <= 0
            ? `a client uses ${api}, which Kubernetes ${removed} removes`
            : [];
    });
    const advice =
        "update the client before upgrading; to identify it, search the audit log for k8s.io/removed-release";
    return [...new Set(texts)].map((what) => ({ what, advice, isFailing: false }));
}
