import type { SettingEffect } from "./effects";
import type { Reader } from "./values/readers";

/**
 * The definition of one config key. Each key's doc comment is user documentation: it is copied to
 * docs/configuration.md, and its first sentence is copied to Pulumi.yaml.
 */
export type Key = KeyBase & (Default | Computed | Absent);

interface KeyBase {
    /** The type as shown in docs/configuration.md. */
    readonly type: string;
    readonly read: Reader<unknown>;
    /** An example value, written as in the stack file. @default the key's default */
    readonly example?: string;
    /** Whether the value must be a Pulumi secret. @default false */
    readonly secret?: true;
    /** Values that match this pattern must be Pulumi secrets. */
    readonly secretIf?: RegExp;
    /**
     * Why the key cannot change on a running cluster, such as "determines the addresses of running pods". The error
     * message includes this text. Omit this field if the key can change.
     */
    readonly fixed?: string;
    /**
     * What happens to running nodes when the key changes, such as a kubelet restart. Use `{}` if changeEffects.ts
     * computes the effect.
     * The key's value is saved in the Pulumi state, so that the next update can detect a change.
     */
    readonly setting?: SettingEffect;
}

/** A key with a constant default. Clusters created before the key existed are assumed to have this value too. */
interface Default {
    readonly default: unknown;
}

/** A config key whose default is computed in `defaults.ts`. `computed` describes that default for the docs. */
interface Computed {
    readonly computed: string;
}

/** A config key without a default value. `absent` says, for the docs, what happens if the key is not set. */
interface Absent {
    readonly absent: string;
}

export type Keys = Readonly<Record<string, Key>>;

/** The names of the keys whose definition has the given field, such as `default`. */
export type NamesWith<K extends Keys, Field extends string> = {
    [Name in keyof K]: K[Name] extends Readonly<Record<Field, unknown>> ? Name : never;
}[keyof K];

/** The parsed value type of each key. */
export type ValuesOf<K extends Keys> = {
    readonly [Name in keyof K as Name extends NamesWith<K, "absent"> ? never : Name]: ReturnType<K[Name]["read"]>;
} & {
    readonly [Name in keyof K as Name extends NamesWith<K, "absent"> ? Name : never]?: ReturnType<K[Name]["read"]>;
};

/** The names of the keys whose definition has the given field. */
export function namesWith<K extends Keys, Field extends string>(keys: K, field: Field): NamesWith<K, Field>[] {
    // The cast is needed because TypeScript types `Object.keys` as string[].
    return Object.keys(keys).filter((name) => field in (keys[name] ?? {})) as NamesWith<K, Field>[];
}

/** Copies the named fields of an object, skipping undefined ones. */
export function pick<T, Name extends keyof T>(from: T, names: readonly Name[]): Pick<T, Name> {
    // The cast is needed because `Object.fromEntries` loses the field types.
    return Object.fromEntries(
        names.filter((name) => from[name] !== undefined).map((name) => [name, from[name]]),
    ) as Pick<T, Name>;
}
