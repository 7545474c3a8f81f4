import { readFileSync, statSync } from "node:fs";

/** What the engine did with one resource. */
export interface Step {
    /** create, update, replace, delete. */
    readonly op: string;
    readonly type: string;
    readonly name: string;
    /** Event sequence numbers. `ended` is undefined if the step failed or was interrupted. */
    readonly began: number;
    readonly ended: number | undefined;
}

/** The relevant part of Pulumi's apitype.EngineEvent. */
interface EngineEvent {
    readonly sequence: number;
    readonly resourcePreEvent?: { readonly metadata: Metadata };
    readonly diagnosticEvent?: { readonly message: string };
    readonly resOutputsEvent?: { readonly metadata: Metadata };
}

interface Metadata {
    readonly op: string;
    readonly urn: string;
    readonly type: string;
}

/** Operations that change nothing. */
const looks = ["same", "read", "refresh"];
/** The two halves of a replacement, which the engine reports in addition to "replace". */
const halves = ["create-replacement", "delete-replaced"];

/** "op name" of all of the steps of a replacement. */
export function replacing(name: string): string[] {
    return ["replace", ...halves].map((op) => `${op} ${name}`);
}

/** Sorted "op name" of the steps that change something. A replacement counts as one step. */
export function operationsOf(steps: readonly { readonly op: string; readonly name: string }[]): string[] {
    return steps
        .filter(({ op }) => ![...looks, ...halves].includes(op))
        .map(({ op, name }) => `${op} ${name}`)
        .sort();
}

/** The name at the end of a URN. */
export function nameOf(urn: string): string {
    return urn.slice(urn.lastIndexOf("::") + 2);
}

/** The file that `pulumi up --event-log FILE` writes. */
export class EventLog {
    private readonly parsed: EngineEvent[] = [];
    private parsedBytes = 0;

    constructor(readonly file: string) {}

    /** The steps so far that change something, in order. */
    steps(): Step[] {
        const events = this.events();
        return events.flatMap(({ sequence, resourcePreEvent }) => {
            if (resourcePreEvent === undefined || looks.includes(resourcePreEvent.metadata.op)) {
                return [];
            }
            const { op, type, urn } = resourcePreEvent.metadata;
            const end = events.find(
                ({ resOutputsEvent: after }) => after?.metadata.urn === urn && after.metadata.op === op,
            );
            return [{ op, type, name: nameOf(urn), began: sequence, ended: end?.sequence }];
        });
    }

    /** "op name" of each step, excluding components and Pulumi's built-in resources. */
    work(): string[] {
        return this.steps()
            .filter(({ type }) => !type.startsWith("kubeadm:") && !type.startsWith("pulumi:"))
            .map(({ op, name }) => `${op} ${name}`);
    }

    /** The workers that a rollout has begun to change, in that order. */
    rolledOut(): string[] {
        return this.events().flatMap(
            ({ diagnosticEvent }) =>
                /([a-z][a-z\d-]*-\d+): updating\b(?! )/.exec(diagnosticEvent?.message ?? "")?.[1] ?? [],
        );
    }

    /** Sorted "op name" of the steps that change something, for comparison with a preview. */
    operations(): string[] {
        return operationsOf(this.steps());
    }

    /** Whether a resource's step has begun. */
    began(name: string): boolean {
        return this.steps().some((step) => step.name === name);
    }

    /** Parses each line only once: tests poll a log of several megabytes, on the same CPUs as the cluster. */
    private events(): readonly EngineEvent[] {
        if ((statSync(this.file, { throwIfNoEntry: false })?.size ?? 0) > this.parsedBytes) {
            const content = readFileSync(this.file);
            // The last line may be incomplete.
            const end = content.lastIndexOf("\n") + 1;
            const lines = content.toString("utf8", this.parsedBytes, end).split("\n").slice(0, -1);
            this.parsed.push(...lines.map((line) => JSON.parse(line) as EngineEvent));
            this.parsedBytes = end;
        }
        return this.parsed;
    }
}
