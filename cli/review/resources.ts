import { affectedPools, instanceRefresh } from "../../components/changes/poolInstances";
import type { Effect } from "../../config/effects";
import { byNumber } from "./names";
import { nameOf, type Step, typeOf } from "./preview";

/** A group of resources with the same planned operation. Each entry of `names` has the form "<type> <name>". */
export interface ResourceChange {
    readonly names: readonly string[];
    readonly what: string;
    readonly isDeletion: boolean;
}

const descriptions: Readonly<Record<string, string>> = {
    create: "is created",
    update: "is changed",
    replace: "is replaced",
    delete: "is deleted",
};

/** Planned changes to the cluster's AWS resources. */
export function awsChanges(steps: readonly Step[]): ResourceChange[] {
    return byOperation(steps.filter(({ op, urn }) => op in descriptions && typeOf(urn).startsWith("aws:")));
}

/**
 * Finds Auto Scaling instance refreshes that the Pulumi program did not log in `announced`. For example, upgrading
 * pulumi-kubeadm can change a pool's launch template, and every such change starts a refresh.
 */
export function unannouncedRefreshes(steps: readonly Step[], announced: readonly Effect[]): Effect[] {
    const known = announced.flatMap(affectedPools);
    const pools = steps
        .filter(({ urn }) => typeOf(urn) === "aws:ec2/launchTemplate:LaunchTemplate")
        .filter(({ op }) => op === "update" || op === "replace")
        .map(({ urn }) => nameOf(urn))
        .filter((pool) => !known.includes(pool));
    return instanceRefresh(pools.sort(byNumber), "");
}

/**
 * Planned changes to user-defined resources. Omits Pulumi components and default providers, since they are not
 * infrastructure.
 */
export function otherChanges(steps: readonly Step[]): ResourceChange[] {
    const replaced = new Set(steps.filter(({ op }) => op === "replace").map(({ urn }) => urn));
    const shown = steps
        .filter(({ oldState, newState }) => (newState ?? oldState)?.custom === true)
        .filter(({ urn }) => !(typeOf(urn).startsWith("pulumi:providers:") && /^default(_|$)/.test(nameOf(urn))))
        // Pulumi reports a replacement as three steps: `create-replacement`, `replace` and `delete-replaced`. Show only
        // `replace`. A `delete-replaced` on its own is left over from an earlier update; show it as a deletion.
        .filter(({ op, urn }) => !(replaced.has(urn) && /-replace(ment|d)$/.test(op)))
        .map((step) => (step.op === "delete-replaced" ? { ...step, op: "delete" } : step));
    return byOperation(shown.sort((one, other) => byNumber(labelOf(one), labelOf(other))));
}

function byOperation(steps: readonly Step[]): ResourceChange[] {
    const operations = new Set([...Object.keys(descriptions), ...steps.map(({ op }) => op)]);
    return [...operations].flatMap((op) => {
        const names = steps.filter((step) => step.op === op).map(labelOf);
        const what = descriptions[op] ?? `planned Pulumi operation: ${op}`;
        return names.length === 0 ? [] : [{ names, what, isDeletion: op === "delete" }];
    });
}

function labelOf({ urn }: Step): string {
    return `${typeOf(urn).split(":").at(-1) ?? ""} ${nameOf(urn)}`;
}
