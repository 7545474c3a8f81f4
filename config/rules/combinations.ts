import { secondsOf } from "../values/goSyntax";
import { isList, isMap, type Json } from "../values/readers";
import { gatesProblem } from "./featureGates";

type Fields = Readonly<Record<string, Json>>;

/**
 * Checks that related kubelet or kube-proxy settings are consistent. Returns an error message, or false if there is no
 * conflict.
 */
export type Combination = (fields: FieldReader, version: string) => string | false;

/**
 * Looks up kubelet or kube-proxy settings by a dotted path, such as "kubeReserved.cpu". Later `layers` (a pool's
 * settings) override earlier ones (the cluster's). Each top-level field that is looked up is recorded in `read`.
 */
export class FieldReader {
    readonly read = new Set<string>();

    constructor(private readonly layers: readonly Fields[]) {}

    value(field: string): Json | undefined {
        return this.values(field).at(-1);
    }

    /** Whether a field is set to something other than false, 0 or an empty value. */
    has(field: string): boolean {
        const value = this.value(field) ?? null;
        return typeof value === "object" ? Object.keys(value ?? {}).length > 0 : Boolean(value);
    }

    /** Reads a duration field in seconds. `standard` is the default value, used if the field is unset or zero. */
    seconds(field: string, standard = 0): number {
        const value = this.value(field);
        return (typeof value === "string" ? secondsOf(value) : 0) || standard;
    }

    list(field: string): readonly Json[] {
        const value = this.value(field) ?? [];
        return isList(value) ? value : [];
    }

    map(field: string): Fields {
        return Object.fromEntries(
            this.values(field)
                .filter(isMap)
                .flatMap((map) => Object.entries(map)),
        );
    }

    private values(field: string): Json[] {
        const names = field.split(".");
        this.read.add(names[0] ?? field);
        return this.layers
            .map((layer) => names.reduce<Json>((value, name) => (isMap(value) ? (value[name] ?? null) : null), layer))
            .filter((value) => value !== null);
    }
}

/**
 * Runs the rules and returns their errors. A rule is ignored if it reads a field whose effective value is unknown
 * (`isUncertain`), for example because a command-line flag overrides the field.
 */
export function combinationProblems(
    rules: readonly Combination[],
    layers: readonly Fields[],
    version: string,
    isUncertain: (field: string) => boolean,
): string[] {
    return rules.flatMap((rule) => {
        const fields = new FieldReader(layers);
        const problem = rule(fields, version);
        return problem === false || [...fields.read].some(isUncertain) ? [] : [problem];
    });
}

/**
 * Validates `featureGates`. A pool's gates are merged with the cluster-wide gates first, since one gate can require
 * another.
 */
export const validGates: Combination = (fields, version) => {
    const problem = gatesProblem(fields.map("featureGates"), { version });
    return problem !== undefined && `featureGates${problem}`;
};

/** Builds a rule: if `field` is or contains `value`, the field named `needed` must be set too. */
export function needs([field, value]: readonly [string, string], needed: string): Combination {
    return (fields) =>
        (fields.value(field) === value || fields.list(field).includes(value)) &&
        !fields.has(needed) &&
        `${field}: ${value} requires you to also set ${needed}`;
}
