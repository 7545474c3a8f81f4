import { metricsService } from "../../../components/addons/metricsServerManifest";
import { podCounts, workloadKinds } from "../../../components/addons/releases/readiness";
import { fieldManager } from "../../../components/addons/releases/release";
import { conflictOf } from "../../../components/changes/claims";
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
    const what = conflictOf(inventory, live.get(statePath)?.data)?.what;
    if (what !== undefined) {
        return [
            {
                ...drift,
                what,
                repair: "switch to the backend with the latest state, or restore that state (docs/tasks/protection.md)",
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

/** Whether an object should exist. False for the objects of an addon that pulumi-kubeadm skips in this cluster. */
function isExpected({ step }: OwnedObject, live: Objects): boolean {
    if (step.startsWith("metrics-server-")) {
        // Expect our metrics-server only if no other Service serves the metrics API.
        const service = live.get(metricsApiPath)?.spec?.service;
        return service === undefined || `${service.namespace}/${service.name}` === metricsService;
    }
    // For DaemonSet pods, a PodDisruptionBudget supports only an integer minAvailable.
    const blocksDaemonSets = ({ spec = {} }: LiveObject): boolean =>
        JSON.stringify(spec.selector ?? {}).includes("kube-dns") && typeof spec.minAvailable !== "number";
    // The per-node CoreDNS DaemonSet is not installed if CoreDNS is scaled to 0, or if its pods would block evictions.
    return step !== "dns" || !(stoppedDns(live).length > 0 || live.get(budgetsPath)?.items?.some(blocksDaemonSets));
}

function objectFindings(object: OwnedObject, live: LiveObject | undefined): Finding[] {
    const { title, path, step, manager } = object;
    // kubeadm reapplies all its objects together, including CoreDNS. The "dns" step then restores our DNS settings.
    const steps = manager === "kubeadm" ? [step, "dns"] : [step];
    const fixes: Fix[] = [{ kind: "object", path }, ...steps.map((name) => ({ kind: "step" as const, name }))];
    if (live === undefined) {
        return [{ ...drift, what: `${title} is missing`, ...repairedBy(fixes) }];
    }
    const { annotations = {} } = live.metadata;
    const edits = editsOf(object, live).map((edit) => ({ ...edit, name: fieldName(edit.path) }));
    const outermost = edits.filter(({ name }) => !edits.some((other) => name.startsWith(`${other.name}.`)));
    // Scaling a workload to 0 leaves no trace in managedFields, so check the live replica count. Do this only if
    // pulumi-kubeadm controls the replica count.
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
            "pulumi up keeps edits to this ConfigMap; to discard them, delete it with npm run kubectl -- delete configmap --namespace kube-system coredns, then recreate it with npm run repair";
        return [{ ...drift, severity: "note", what, repair }];
    }
    const advice = "to keep the edit, add it to the stack configuration; otherwise a repair or update may overwrite it";
    return [{ ...drift, what, ...repairedBy(fixes, advice) }];
}

/** Reports unavailable pods in a workload that was installed from a Helm chart or manifest. */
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
