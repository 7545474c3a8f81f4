import { readFileSync, statSync } from "node:fs";

/** What the engine did with one resource. */
export interface Step {
    /** create, update, replace, delete. */
    readonly op: string;
    readonly type: string;
    readonly name: string;
    /** Places in the order of all events; no end when it failed or was cut off. */
    readonly began: number;
    readonly ended: number | undefined;
}

/** The part of the engine's events that matters here, see apitype.EngineEvent of Pulumi. */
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
/** The two halves of "replace", which the engine names beside it. */
const halves = ["create-replacement", "delete-replaced"];

/** "op name" of all of the steps of a replacement. */
export function replacing(name: string): string[] {
    return ["replace", ...halves].map((op) => `${op} ${name}`);
}

/** "op name" of steps that are more than a look, sorted; a replacement is one. */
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

    /** The steps so far that are more than a look, in their order. */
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

    /** "op name" of each step that ran a command or made something: components and their own summaries are left out. */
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

    /** "op name" of every step that is more than a look, sorted: what a preview predicts. */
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
