import { type DocumentChange, documentChanges } from "./documents";
import { type Happening, happenings, refusals } from "./happenings";
import { checksums } from "./plan";
import { nameOf, type Preview } from "./preview";

/** What an edit does, for people and programs. */
export interface Review {
    readonly stack: string;
    /** Lines of what stands against it; with any of them nothing happens. */
    readonly refused: readonly string[];
    /** What the stack's own rules advise, and what its mirrors lack. */
    readonly advice: readonly string[];
    readonly happens: readonly Happening[];
    readonly documents: readonly DocumentChange[];
    /** Every resource that changes, `operation name`: what an update is held against. */
    readonly steps: readonly string[];
    /** By the name of each, a checksum of its change; none without the engine's plan. */
    readonly checksums: Readonly<Record<string, string>>;
}

/** Operations of resources that stay as they are. */
const noChange = ["same", "read", "refresh"];

export function reviewOf(stack: string, preview: Preview): Review {
    const refused = [...refusals(preview), ...saidBy(preview, "mandatory")];
    const advice = [...saidBy(preview, "advisory"), ...saidOfMirrors(preview)];
    if (refused.length > 0) {
        return { stack, refused, advice, happens: [], documents: [], steps: [], checksums: {} };
    }
    const steps = preview.steps.filter(({ op }) => !noChange.includes(op));
    return {
        stack,
        refused,
        advice,
        happens: happenings({ ...preview, steps }),
        documents: documentChanges(steps),
        steps: steps.map(({ op, urn }) => `${op} ${nameOf(urn)}`).sort(),
        checksums:
            preview.plan === undefined
                ? {}
                : checksums(
                      preview.plan,
                      steps.map(({ urn }) => urn),
                  ),
    };
}

/** Lines of the stack's rules with this level: the rule's name, what is wrong, and the way out. */
function saidBy({ violations = [] }: Preview, level: string): string[] {
    return violations
        .filter(({ enforcementLevel }) => enforcementLevel === level)
        .map(({ policyName, message }) => `${policyName}: ${message.trim().split("\n").slice(1).join(" ")}`);
}

function saidOfMirrors({ diagnostics }: Preview): string[] {
    return diagnostics.flatMap(
        ({ message }) => /^(?:warning: )?((?:mirror|registryMirrors): .*)/.exec(message)?.[1] ?? [],
    );
}
