import { dataLoss } from "../../components/changes/dataLoss";
import { removalEffects } from "../../components/changes/removalEffects";
import { auxiliaryReplaced, auxiliaryReset } from "../../components/changes/replacementEffects";
import { allMachines } from "../../components/changes/restores";
import { type Effect, effectOn } from "../../config/effects";
import { byNumber } from "./names";
import { type ClusterSteps, declaredNodes, nodesWith } from "./nodes";
import { machineOf, machineTypes, nameOf, typeOf, typesOf } from "./preview";
import { kindOf } from "./updateOrder";

const platformMachineTypes = /^kubeadm:platforms:(Local|Host|Aws)Machine$/;
/** The resource types that represent a machine: a Command (for a container or an existing host) or an EC2 instance. */
const machineResourceTypes = /^(command:|aws:ec2\/instance:)/;

/**
 * Finds machines that Pulumi will delete although the Pulumi program did not log their removal in `announced`. This
 * happens when a failed removal is retried: the machine is gone from the stack outputs, but not yet from the state.
 */
export function unannouncedRemovals(cluster: ClusterSteps, announced: readonly Effect[]): Effect[] {
    const deleted = cluster.steps.filter(({ op }) => op === "delete").map(({ urn }) => urn);
    const declared = declaredNodes(cluster);
    const components = [
        ...deleted.filter((urn) => machineTypes.test(typeOf(urn))).map(machineOf),
        ...deleted.filter((urn) => platformMachineTypes.test(typeOf(urn))).map(platformMachineOf),
    ];
    const names = new Set([
        // Skip nodes that are still configured. Older pulumi-kubeadm versions had one Pulumi component resource per
        // worker. Upgrading deletes those resources, but the workers stay in the cluster.
        ...components.filter((name) => !declared.includes(name)),
        ...nodesWith(cluster.steps, "delete", ["admit"]),
        ...deleted.filter(isMachineResource).map(platformMachineOf),
    ]);
    const left = [...names]
        .filter((name) => isMachineName(name) && !announced.some(({ nodes }) => nodes.includes(name)))
        .sort(byNumber);
    const of = (kind: ReturnType<typeof kindOf>): string[] => left.filter((name) => kindOf(name) === kind);
    const removed = { member: of("member"), controlPlane: of("controlPlane"), worker: of("worker"), instances: [] };
    const clears = deleted.some(isOfHost);
    return [
        ...removalEffects(removed, { clears }),
        ...effectOn(of("support"), { text: "the machine is removed", irreversible: true }),
    ];
}

/**
 * Finds machines that Pulumi will reset, and nodes that it will evict, although no edit in `announced` says so. The
 * cause may be `--replace`, a tainted resource, or an edit that was reverted halfway.
 */
export function unannouncedResets({ steps }: ClusterSteps, announced: readonly Effect[]): Effect[] {
    const known = announced
        .filter(
            ({ dataLost, text }) =>
                dataLost !== undefined || [auxiliaryReplaced, auxiliaryReset].some((each) => text.includes(each)),
        )
        .flatMap(({ nodes }) => nodes);
    if (known.includes(allMachines)) {
        return [];
    }
    const others = (names: readonly string[]): string[] =>
        [...new Set(names)].filter((name) => isMachineName(name) && !known.includes(name)).sort(byNumber);
    const replaced = steps.filter(({ op }) => op.includes("replace")).map(({ urn }) => urn);
    const reset = others(replaced.filter(isMachineResource).map(platformMachineOf));
    const evicted = others(replaced.flatMap((urn) => /^(.+)-admit$/.exec(nameOf(urn))?.[1] ?? []));
    const [text, disks] = replaced.some(isOfHost)
        ? [auxiliaryReset, "reused" as const]
        : [auxiliaryReplaced, "deleted" as const];
    const cause = "Pulumi replaces its resource";
    const of = (names: readonly string[], kind: string): string[] => names.filter((name) => kindOf(name) === kind);
    return [
        ...effectOn(of(reset, "support"), { text, irreversible: true }, cause),
        ...(["member", "controlPlane", "worker"] as const).flatMap((kind) => {
            const drains = kind !== "member";
            const leaves = drains ? "the node is drained and leaves the cluster" : "the member leaves etcd";
            const onlyEvicted = of(evicted, kind).filter((name) => !reset.includes(name));
            return [
                ...effectOn(
                    of(reset, kind),
                    { text: `${leaves}, and ${text}`, drains, ...dataLoss(kind, disks) },
                    cause,
                ),
                ...effectOn(onlyEvicted, { text: leaves, drains, irreversible: true }, cause),
            ];
        }),
    ];
}

function isOfHost(urn: string): boolean {
    return typesOf(urn).includes("kubeadm:platforms:HostMachine");
}

function isMachineResource(urn: string): boolean {
    return platformMachineTypes.test(typesOf(urn).at(-2) ?? "") && machineResourceTypes.test(typeOf(urn));
}

function platformMachineOf(urn: string): string {
    return nameOf(urn).replace(/^machines-/, "");
}

/** Whether a resource name names a machine, such as `bastion` or `worker-1`, but not `worker-1-join`. */
function isMachineName(name: string): boolean {
    return kindOf(name) === "support" || /-\d+$/.test(name);
}
