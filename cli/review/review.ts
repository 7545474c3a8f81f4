import { randomUUID } from "node:crypto";
import { announcementsIn } from "../../components/changes/announcement";
import { type ClusterPreview, splitByCluster, type SplitPreview, withoutPrefix } from "./clusters";
import { type DocumentChange, documentChanges } from "./documents";
import { type Happening, happenings, otherHappenings } from "./happenings";
import { kubeconfigChanges } from "./kubeconfigs";
import { inCluster } from "./names";
import { checksums } from "./plan";
import { nameOf, type Preview, type Step } from "./preview";

/** What the next `pulumi up` would do. This is the format of `review --json` and of saved reviews. */
export interface Review {
    readonly stack: string;
    /** The KubeadmCluster that the review is limited to; absent if it covers the whole stack. */
    readonly cluster?: string;
    /** Errors that block the update. If there are any, the update changes nothing. */
    readonly refused: readonly string[];
    /** Warnings from Pulumi policies and from the Pulumi program. Ignored when two reviews are compared. */
    readonly advice: readonly string[];
    readonly happens: readonly Happening[];
    readonly documents: readonly DocumentChange[];
    /** One entry per changed resource, such as "create worker-1-join". Used to compare with a saved review. */
    readonly steps: readonly string[];
    /** A keyed checksum of each resource's planned change, by resource name. Empty if the preview saved no update plan. */
    readonly checksums: Readonly<Record<string, string>>;
}

/** Operations that leave a resource unchanged. */
const noChange = ["same", "read", "refresh"];

/** The checksum key of reviews that are not saved. */
const keyOfProcess = randomUUID();

/**
 * Summarizes a Pulumi preview by machine. To review only one cluster, pass its KubeadmCluster name or `clusterName` as
 * `cluster`. Errors in other clusters are still included, because any error blocks `pulumi up` for the whole stack.
 * A review that is saved, or compared with a saved one, needs the `key` from `readChecksumKey`.
 */
export function reviewOf(stack: string, preview: Preview, cluster?: string, key: string = keyOfProcess): Review {
    const steps = preview.steps.filter(({ op }) => !noChange.includes(op));
    const split = splitByCluster({ ...preview, steps });
    const refused = [...errorsOf(preview), ...violationLines(preview, "mandatory", split)];
    // Accept an unknown cluster name if the preview failed, since it may have stopped before reaching that cluster.
    const only = refused.length > 0 ? matching(split, cluster)?.name : selected(stack, split, cluster);
    const head = { stack, ...(only === undefined ? {} : { cluster: only }), refused };
    const parts = [split.program, ...split.components.filter(({ name }) => only === undefined || name === only)];
    const advice = [
        ...violationLines(preview, "advisory", split, only),
        ...parts.flatMap((part) => adviceOf(part, labelOf(split, part.name))),
    ];
    if (refused.length > 0) {
        return { ...head, advice, happens: [], documents: [], steps: [], checksums: {} };
    }
    const ownSteps = parts.flatMap((part) => part.steps);
    const otherSteps = only === undefined ? split.otherSteps : [];
    const changes = parts.map((part) => changesOf(part, labelOf(split, part.name)));
    const { plan } = preview;
    return {
        ...head,
        advice: [...advice, ...(only === undefined ? [] : omissionWarning(split, only))],
        happens: [...changes.flatMap(({ happens }) => happens), ...otherHappenings(otherSteps)],
        documents: changes.flatMap(({ documents }) => documents),
        steps: [...ownSteps, ...otherSteps].map(({ op, urn }) => `${op} ${nameOf(urn)}`).sort(),
        checksums: plan === undefined ? {} : checksums(plan, key, urnsOf(ownSteps), urnsOf(otherSteps)),
    };
}

function urnsOf(steps: readonly Step[]): string[] {
    return steps.map(({ urn }) => urn);
}

function matching({ components, program }: SplitPreview, cluster: string | undefined): ClusterPreview | undefined {
    return cluster === undefined
        ? undefined
        : (components.find(({ name }) => name === cluster) ??
              [...components, program].find(({ clusterName }) => clusterName === cluster));
}

/** The name of the KubeadmCluster that `--cluster` selects. Throws if the stack has no such cluster. */
function selected(stack: string, split: SplitPreview, cluster: string | undefined): string | undefined {
    const found = matching(split, cluster);
    if (cluster !== undefined && found === undefined) {
        const names = [...split.components, split.program].flatMap(
            ({ name, clusterName }) => name ?? clusterName ?? [],
        );
        throw new Error(`stack ${stack} has no cluster ${cluster}; its clusters: ${names.join(", ") || "none"}`);
    }
    return found?.name;
}

/** The cluster name to prefix output lines with; undefined unless the stack has several clusters. */
function labelOf({ components }: SplitPreview, name: string | undefined): string | undefined {
    return components.length > 1 ? name : undefined;
}

function changesOf(part: ClusterPreview, cluster: string | undefined): Pick<Review, "happens" | "documents"> {
    const own = withoutPrefix(part);
    const label = cluster === undefined ? {} : { cluster };
    const happens = [...happenings({ ...own, diagnostics: part.diagnostics }), ...kubeconfigChanges(own.steps)];
    return {
        happens: happens.map((each) => ({ ...label, ...each })),
        documents: documentChanges(own).map((each) => ({ ...label, ...each })),
    };
}

function adviceOf({ diagnostics }: ClusterPreview, cluster: string | undefined): string[] {
    return announcementsIn(diagnostics).flatMap(({ advice }) =>
        advice === undefined ? [] : inCluster(cluster, advice),
    );
}

/** Warns if `pulumi up` would also change resources outside the cluster selected by `--cluster`. */
function omissionWarning({ components, otherSteps }: SplitPreview, only: string): string[] {
    const omitted = [
        ...components
            .filter(({ name, steps }) => name !== only && steps.length > 0)
            .map(({ name = "" }) => `cluster ${name}`),
        ...(otherHappenings(otherSteps).length > 0 ? ["resources outside the clusters"] : []),
    ];
    return omitted.length === 0
        ? []
        : [`the update also changes ${omitted.join(" and ")}; rerun without --cluster to see everything`];
}

/** The lines of the preview's errors, without Pulumi's closing "preview failed". */
function errorsOf({ diagnostics }: Preview): string[] {
    return diagnostics
        .filter(({ severity }) => severity === "error")
        .flatMap(({ message }) => message.trim().split("\n"))
        .map((line) => line.replace(/^error: /, ""))
        .filter((line) => line !== "" && !/^(preview failed|update failed)$/.test(line));
}

/** Selects the policy violations whose enforcement level is `level`, and formats each as one line. */
function violationLines({ violations = [] }: Preview, level: string, split: SplitPreview, only?: string): string[] {
    return violations
        .filter(({ enforcementLevel }) => enforcementLevel === level)
        .flatMap(({ policyName, message, resourceUrn }) => {
            const component = split.componentOf(resourceUrn);
            const line = `${policyName}: ${message.trim().split("\n").slice(1).join(" ")}`;
            const isOmitted = only !== undefined && component !== undefined && component !== only;
            return isOmitted ? [] : inCluster(labelOf(split, component), line);
        });
}
