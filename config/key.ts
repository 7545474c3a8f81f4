import type { Effect } from "./effects";
import type { Reader } from "./values/readers";

/**
 * All that is said of one key of the configuration. Its doc comment is its description: editors show it, the list of
 * docs/configuration.md has it, and Pulumi.yaml its first sentence.
 */
export type Key = Said & (Default | Computed | Absent);

interface Said {
    /** What it holds, in the words of that list. */
    readonly type: string;
    readonly read: Reader<unknown>;
    /** A value as people type it. @default its default */
    readonly example?: string;
    /** Whether only an encrypted value is taken. @default false */
    readonly secret?: true;
    /** The same for those values alone that match. */
    readonly secretIf?: RegExp;
    /** Why a cluster that runs cannot have another value, after "it". @default it can */
    readonly fixed?: string;
    /**
     * What running nodes do when they take another value; empty where `changes/changeEffects.ts` tells it part by part.
     * @default it is no setting of running nodes
     */
    readonly setting?: Effect;
}

/** What a cluster has that is given no value; so has one from before there was the key. */
interface Default {
    readonly default: unknown;
}

/** In words, where it depends on other things; `defaults.ts` has it. */
interface Computed {
    readonly computed: string;
}

/** In words, where the program has no value then. */
interface Absent {
    readonly absent: string;
}

/** Keys by their names. */
export type Keys = Readonly<Record<string, Key>>;

/** The names of those keys of which something is said, such as their default. */
export type NamesWith<K extends Keys, Field extends string> = {
    [Name in keyof K]: K[Name] extends Readonly<Record<Field, unknown>> ? Name : never;
}[keyof K];

/** The values of keys, as their readers give them. */
export type ValuesOf<K extends Keys> = {
    readonly [Name in keyof K as Name extends NamesWith<K, "absent"> ? never : Name]: ReturnType<K[Name]["read"]>;
} & {
    readonly [Name in keyof K as Name extends NamesWith<K, "absent"> ? Name : never]?: ReturnType<K[Name]["read"]>;
};

/** The names of those keys of which something is said. */
export function namesWith<K extends Keys, Field extends string>(keys: K, field: Field): NamesWith<K, Field>[] {
    // The names are those of the keys, which TypeScript takes for any text.
    return Object.keys(keys).filter((name) => field in (keys[name] ?? {})) as NamesWith<K, Field>[];
}

/** Those fields of an object that are named and have a value. */
export function pick<T, Name extends keyof T>(from: T, names: readonly Name[]): Pick<T, Name> {
    // One entry for each name.
    return Object.fromEntries(
        names.filter((name) => from[name] !== undefined).map((name) => [name, from[name]]),
    ) as Pick<T, Name>;
}
