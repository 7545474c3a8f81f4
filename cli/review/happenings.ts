import { announcementsIn } from "../../components/changes/announcement";
import { allMachines } from "../../components/changes/restores";
import { componentType } from "../../components/kubeadmCluster/findInState";
import { type Effect, wholeCluster } from "../../config/effects";
import { byFirstNode, byNumber } from "./names";
import { type ClusterSteps, newNodes } from "./nodes";
import { isOptionalAddon, optionalAddonChanges } from "./optionalAddons";
import { machineOf, nameOf, parentOf, type Preview, type Step, typeOf } from "./preview";
import { unannouncedRemovals, unannouncedResets } from "./removals";
import { reruns } from "./reruns";
import { awsChanges, otherChanges, type ResourceChange, unannouncedRefreshes } from "./resources";
import { inUpdateOrder, kindOf } from "./updateOrder";

/** One numbered line of a review: a change, and the machines or resources that it applies to. */
export interface Happening {
    /** The name of the KubeadmCluster; present only in a stack that has several. */
    readonly cluster?: string;
    /** True if the change affects user-defined resources outside any cluster. `nodes` then holds their names. */
    readonly outsideClusters?: true;
    readonly nodes: readonly string[];
    readonly what: string;
    /** The configuration key that causes the change; empty if unknown. */
    readonly why: string;
    /** The disruption that clients or workloads notice; empty if there is none. */
    readonly noticed: string;
    /** Describes the data that the change destroys; absent if no data is lost. */
    readonly dataLost?: string;
    /** Whether the change is irreversible. */
    readonly isFinal: boolean;
}

/**
 * Lists one cluster's changes in the order in which `pulumi up` applies them: existing and new machines, then addons
 * and cloud resources, then removals.
 */
export function happenings(preview: Preview & ClusterSteps): Happening[] {
    const effects = announcementsIn(preview.diagnostics).flatMap(({ effect }) => effect ?? []);
    const announced = [...effects.filter(({ removes }) => !removes), ...unannouncedResets(preview, effects)].map(
        happeningOf,
    );
    const removals = effects.filter(({ removes }) => removes);
    // Adopting (importing) an existing cluster creates Pulumi resources for machines and addons that already run. Do
    // not report those as new.
    const adopts = effects.some(({ cause }) => cause === "adoption");
    const members = preview.steps.filter(({ urn }) => typeOf(urn) === "kubeadm:index:EtcdMember");
    const balancers = preview.steps.filter(({ urn }) => typeOf(urn) === "kubeadm:index:LoadBalancer");
    const joining = newNodes(preview.steps).sort(byNumber);
    const joins = adopts || joining.length === 0 ? [] : [happening(joining, "joins the cluster")];
    // New workers join before existing workers are updated. The list below follows that order.
    const onlyWorkersJoin = joining.every((name) => kindOf(name) === "worker");
    return [
        ...clusterDeletion(preview.steps),
        ...(adopts ? [] : clusterCreation(preview.steps)),
        ...(adopts ? [] : firstSnapshots(preview.steps)),
        ...inUpdateOrder([
            ...(onlyWorkersJoin ? joins : []),
            ...announced,
            ...(affectsAllMachines(announced) ? [] : repeatedSteps(preview, announced)),
            ...(adopts ? [] : group(balancers, "create", "is set up as a load balancer")),
            ...(adopts ? [] : group(members, "create", "joins etcd as a new member")),
            ...(onlyWorkersJoin ? [] : joins),
        ]),
        ...(affectsAllMachines(announced) ? [] : uploadChanges(preview.steps)),
        ...(adopts ? adoptedAddons : addonChanges)(preview.steps),
        ...optionalAddonChanges(preview.steps).map(({ what, noticed }) => ({
            ...happening([wholeCluster], what),
            noticed,
        })),
        ...awsChanges(preview.steps).map(resourceHappening),
        ...unannouncedRefreshes(preview.steps, effects).map(happeningOf),
        ...[...removals, ...unannouncedRemovals(preview, removals)].map(happeningOf),
    ];
}

/** Lists changes to the resources that the user declared alongside the KubeadmCluster components. */
export function otherHappenings(steps: readonly Step[]): Happening[] {
    return otherChanges(steps).map((change) => ({ outsideClusters: true, ...resourceHappening(change) }));
}

function resourceHappening({ names, what, isDeletion }: ResourceChange): Happening {
    return happening(names, what, isDeletion);
}

/** Where a new cluster runs, by the type of its platform's component. */
const platformTexts: Readonly<Record<string, string>> = {
    "kubeadm:platforms:Local": "local, in Docker containers on this computer",
    "kubeadm:platforms:Hosts": "hosts, on the machines that you listed",
    "kubeadm:platforms:Aws": "aws, on new EC2 instances",
};

function clusterCreation(steps: readonly Step[]): Happening[] {
    const created = steps.filter(({ op }) => op === "create").map(({ urn }) => typeOf(urn));
    const platforms = created.includes("kubeadm:index:Cluster")
        ? created.flatMap((type) => platformTexts[type] ?? [])
        : [];
    return platforms.map((platform) => happening([wholeCluster], `is created on platform ${platform}`));
}

/**
 * Detects the deletion of a whole KubeadmCluster from Pulumi's planned operations. Other changes are read from the
 * component's log messages, but a component that was removed from the program logs nothing.
 */
function clusterDeletion(steps: readonly Step[]): Happening[] {
    const isDeleted = steps.some(({ op, urn }) => op === "delete" && typeOf(urn) === componentType);
    const effect = { nodes: [wholeCluster], text: "is deleted", cause: "", dataLost: "everything in etcd" };
    return isDeleted ? [happeningOf(effect)] : [];
}

/** Whether any of the changes affects all machines, as an etcd restore does. */
export function affectsAllMachines(happens: readonly Pick<Happening, "nodes">[]): boolean {
    return happens.some(({ nodes }) => nodes.includes(allMachines));
}

const apiNotices: Readonly<Record<NonNullable<Effect["api"]>, string>> = {
    reconnect: "API clients may have to reconnect",
    pause: "the Kubernetes API may stop responding for a few seconds at a time",
    outage: "the API is unavailable during this step",
    clusterOutage: "the cluster is down until the restore completes, and all of its pods restart",
};

function happeningOf({ nodes, text, cause, api, drains, dataLost, irreversible = false }: Effect): Happening {
    const notices = [
        ...(api === undefined ? [] : [apiNotices[api]]),
        ...(drains ? ["its pods move to other nodes"] : []),
    ];
    return {
        nodes,
        what: text,
        why: cause,
        noticed: notices.join("; "),
        ...(dataLost === undefined ? {} : { dataLost }),
        isFinal: irreversible || dataLost !== undefined,
    };
}

function happening(nodes: readonly string[], text: string, irreversible = false): Happening {
    return happeningOf({ nodes, text, cause: "", irreversible });
}

function group(steps: readonly Step[], op: string, what: string): Happening[] {
    const nodes = steps.filter((step) => step.op === op).map(({ urn }) => machineOf(urn));
    return nodes.length === 0 ? [] : [happening(nodes.sort(byNumber), what)];
}

/**
 * Lists the setup scripts that will run again on each machine, for example after an upgrade of pulumi-kubeadm. Skips
 * machines that already have a change listed in `announced`.
 */
function repeatedSteps(cluster: ClusterSteps, announced: readonly Happening[]): Happening[] {
    const known = new Set(announced.flatMap(({ nodes }) => nodes));
    const bySteps = new Map<string, string[]>();
    for (const [node, list] of [...reruns(cluster)].filter(([name]) => !known.has(name))) {
        bySteps.set(list, [...(bySteps.get(list) ?? []), node]);
    }
    return [...bySteps].map(([list, nodes]) => happening(nodes.sort(byNumber), list)).sort(byFirstNode);
}

/** Reports the initial etcd snapshots, which are taken when an existing cluster is adopted (`adoption: observe`). */
function firstSnapshots(steps: readonly Step[]): Happening[] {
    const nodes = steps
        .filter(({ op }) => op === "create")
        .flatMap(({ urn }) => /^(.+)-first-snapshot$/.exec(nameOf(urn))?.[1] ?? []);
    return nodes.length === 0 ? [] : [happening(nodes.sort(byNumber), "takes an etcd snapshot; nothing restarts")];
}

/**
 * Lists the addons that pulumi-kubeadm takes over when it adopts an existing cluster. The preview cannot tell which of
 * them are already installed.
 */
function adoptedAddons(steps: readonly Step[]): Happening[] {
    return steps
        .filter(({ urn, op }) => typeOf(urn) === "kubeadm:index:Addon" && op === "create" && !isOptionalAddon(urn))
        .filter(({ newState }) => (newState?.inputs?.["manifest"] ?? "") !== "")
        .map(({ urn }) =>
            happening([wholeCluster], `${nameOf(urn)} is installed, or taken over and updated if it already exists`),
        );
}

/** Machines on which the upload of etcd snapshots to S3 is enabled, reconfigured or disabled. */
function uploadChanges(steps: readonly Step[]): Happening[] {
    const uploads = steps
        .filter((step) => typeOf(parentOf(step)) === "kubeadm:index:SnapshotUploads")
        .map((step) => ({ ...step, urn: step.urn.replace(/-upload$/, "") }));
    return [
        ...group(uploads, "create", "uploads its etcd snapshots to S3, starting now"),
        ...group(uploads, "update", "uploads its etcd snapshots to S3 with the new settings, starting now"),
        ...group(uploads, "delete", "stops uploading etcd snapshots to S3; uploaded snapshots are kept"),
    ];
}

/** Maps an addon change to a note about its effect on workloads. */
const addonsNoticed: Readonly<Record<string, string>> = {
    "network-policies is new": "existing NetworkPolicies start to take effect",
    "network-policies is removed": "NetworkPolicies are not enforced any more",
    "metrics-server is new": "the installation is skipped if another Service already serves the metrics API",
    "metrics-server is removed":
        "HorizontalPodAutoscalers and `kubectl top` have no metrics, unless another metrics API server provides them",
};

/** Addons that are installed, changed or removed. An empty manifest means that the addon is not installed. */
function addonChanges(steps: readonly Step[]): Happening[] {
    return steps
        .filter(({ urn, op }) => typeOf(urn) === "kubeadm:index:Addon" && ["create", "update"].includes(op))
        .filter(({ urn }) => !isOptionalAddon(urn))
        .map(({ urn, oldState, newState }) => {
            const [before = "", after = ""] = [oldState, newState].map((state) => state?.inputs?.["manifest"]);
            const change = after === "" ? "is removed" : before === "" ? "is new" : "changes, and its pods restart";
            const what = `${nameOf(urn)} ${change}`;
            return { ...happening([wholeCluster], what), noticed: addonsNoticed[what] ?? "" };
        });
}
