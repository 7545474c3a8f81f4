import { metricsService } from "../../../components/addons/metricsServerManifest";
import { podCounts, workloadKinds } from "../../../components/addons/releases/readiness";
import { fieldManager } from "../../../components/addons/releases/release";
import { ignoreAnnotation } from "../../../components/changes/risks";
import type { Inventory } from "../../stack/inventory";
import { type OwnedObject, pathOf, stubOf } from "../../stack/ownedObjects";
import type { Finding } from "../finding";
import { type Fix, repairedBy } from "../fix";
import { editsOf, fieldName, type LiveObject, removedFields, repairingAnnotation } from "../objectEdits";
import type { Rule } from "./rule";

type Objects = ReadonlyMap<string, LiveObject>;

const statePath = pathOf(stubOf("ConfigMap", "pulumi-kubeadm-state"));
const corefilePath = pathOf(stubOf("ConfigMap", "coredns"));
const corednsPath = pathOf(stubOf("Deployment", "coredns"));
const budgetsPath = "/apis/policy/v1/namespaces/kube-system/poddisruptionbudgets";
const metricsApiPath = "/apis/apiregistration.k8s.io/v1/apiservices/v1beta1.metrics.k8s.io";
const drift = { severity: "wrong", section: "drift", subject: "cluster" } as const;

/** The API paths that `objectRule` needs. */
export function objectPaths({ objects }: Inventory): string[] {
    return [...objects.map(({ path }) => path), statePath, budgetsPath];
}

/** Reports Kubernetes objects that pulumi-kubeadm or kubeadm created and that someone has since deleted or edited. */
export const objectRule: Rule = ({ inventory }, { objects }) => {
    if (inventory === undefined || objects === undefined) {
        return [];
    }
    if ("problem" in objects) {
        const what = `the addons could not be read: ${objects.problem}`;
        return [{ ...drift, severity: "unknown", what, repair: "check API server health", preventsRepair: true }];
    }
    const live = objects.value;
    const serial = Number(live.get(statePath)?.data?.["serial"] ?? 0);
    if (serial > inventory.serial) {
        const what = `this Pulumi state is outdated: its serial (revision number) is ${inventory.serial}, but the cluster was last updated from serial ${serial}`;
        return [
            {
                ...drift,
                what,
                repair: "use the latest copy of the Pulumi state (docs/tasks/protection.md)",
                preventsRepair: true,
            },
        ];
    }
    return [
        ...inventory.objects
            .filter((object) => isExpected(object, live))
            .flatMap((object) => objectFindings(object, live.get(object.path))),
        ...inventory.objects.flatMap((object) => unavailableWorkload(object, live.get(object.path))),
        ...stoppedDns(live),
    ];
};

/**
 * Whether an object should exist. There are two addons that pulumi-kubeadm does not always install:
 * - metrics-server is skipped if a different Service already serves the metrics API.
 * - node-dns, a DaemonSet of extra CoreDNS pods, is skipped if the CoreDNS Deployment is scaled to 0. It is also
 *   skipped if a CoreDNS PodDisruptionBudget lacks an integer minAvailable. Kubernetes cannot evaluate such a budget
 *   for DaemonSet pods, so the budget would block evictions.
 */
function isExpected({ step }: OwnedObject, live: Objects): boolean {
    if (step.startsWith("metrics-server-")) {
        const service = live.get(metricsApiPath)?.spec?.service;
        return service === undefined || `${service.namespace}/${service.name}` === metricsService;
    }
    const blocksDaemonSets = ({ spec = {} }: LiveObject): boolean =>
        JSON.stringify(spec.selector ?? {}).includes("kube-dns") && typeof spec.minAvailable !== "number";
    return step !== "dns" || !(stoppedDns(live).length > 0 || live.get(budgetsPath)?.items?.some(blocksDaemonSets));
}

function objectFindings(object: OwnedObject, live: LiveObject | undefined): Finding[] {
    const { title, path, step, manager } = object;
    // The repair of an object that kubeadm created reapplies kubeadm's addons, including CoreDNS. The Pulumi resource
    // "dns" must then run again, to restore pulumi-kubeadm's DNS settings and wait until the addons are ready.
    const steps = manager === "kubeadm" ? [step, "dns"] : [step];
    const fixes: Fix[] = [{ kind: "object", path }, ...steps.map((name) => ({ kind: "step" as const, name }))];
    if (live === undefined) {
        return [{ ...drift, what: `${title} is missing`, ...repairedBy(fixes) }];
    }
    const { annotations = {} } = live.metadata;
    const edits = editsOf(object, live).map((edit) => ({ ...edit, name: fieldName(edit.path) }));
    const outermost = edits.filter(({ name }) => !edits.some((other) => name.startsWith(`${other.name}.`)));
    // Check separately for a workload that was scaled to 0. `editsOf` misses that edit, because Kubernetes records no
    // field manager for it.
    const hasReplicas =
        object.manifest.spec?.replicas !== undefined || (manager === fieldManager && !object.allowsEdits);
    const isStopped = hasReplicas && live.spec?.replicas === 0;
    const changes = [
        ...new Set(outermost.map((edit) => `${edit.name} by ${edit.manager}`)),
        ...(isStopped ? ["spec.replicas set to 0"] : []),
        ...removedFields(object, live).map((name) => `${name} removed`),
        ...(repairingAnnotation in annotations ? ["an earlier repair has not finished"] : []),
    ];
    if (changes.length === 0 || annotations[ignoreAnnotation] === "true") {
        return [];
    }
    const more = changes.length > 3 ? ` and ${changes.length - 3} more` : "";
    const what = `${title} was edited: ${changes.slice(0, 3).join(", ")}${more}`;
    if (path === corefilePath) {
        const repair =
            "pulumi up preserves this edit; to discard it, run npm run kubectl -- delete configmap --namespace kube-system coredns, then npm run repair";
        return [{ ...drift, severity: "note", what, repair }];
    }
    const advice = "to keep the edit, add it to the stack configuration; otherwise a repair or update may overwrite it";
    return [{ ...drift, what, ...repairedBy(fixes, advice) }];
}

/**
 * Reports unavailable pods in a workload that was installed from a Helm chart or manifest. The severity is "wrong" if
 * no pod is available, and "note" otherwise.
 */
function unavailableWorkload({ title, manager, manifest }: OwnedObject, live: LiveObject | undefined): Finding[] {
    if (live === undefined || manager !== fieldManager || !workloadKinds.includes(manifest.kind)) {
        return [];
    }
    const { desired, available } = podCounts(live);
    const what = `${title} has ${available} of ${desired} pods available`;
    const repair = `npm run kubectl -- describe pods --namespace ${manifest.metadata.namespace ?? ""}`;
    const severity = available === 0 ? "wrong" : "note";
    return available < desired ? [{ severity, section: "cluster", subject: "cluster", what, repair }] : [];
}

function stoppedDns(live: Objects): Finding[] {
    const repair =
        "unless you have replaced CoreDNS with another DNS server, run npm run kubectl -- scale deployment --namespace kube-system coredns --replicas 2";
    return live.get(corednsPath)?.spec?.replicas === 0
        ? [{ ...drift, severity: "note", what: "CoreDNS is scaled to 0", repair }]
        : [];
}
