import { anyMap, type Json, mapWith, readAll, readEach, type Reader, readItem, withShape } from "./readers";

type Readers = Readonly<Record<string, Reader<unknown>>>;

/** The parsed fields of a map. Those in `Needed` are always set. */
export type FieldsOf<Fields extends Readers, Needed extends keyof Fields = never> = {
    readonly [Name in keyof Fields]?: ReturnType<Fields[Name]>;
} & { readonly [Name in Needed]: ReturnType<Fields[Name]> };

/**
 * Parses a map with known fields. Reports all unknown, missing and invalid fields together. A null field is not set.
 *
 * @param subject The text before the list of known fields in an error, such as "a pool has".
 * @param required What to tell the user for each field that must be set.
 */
export function objectOf<Fields extends Readers, Needed extends keyof Fields & string = never>(
    subject: string,
    fields: Fields,
    required?: Readonly<Record<Needed, string>>,
): Reader<FieldsOf<Fields, NoInfer<Needed>>> {
    const readers = new Map(Object.entries(fields));
    return withShape({ fields }, (value) => {
        const map = anyMap(value);
        const [, entries] = readAll(
            () => {
                // An unknown field may be the misspelling of a missing one, so only the former is reported.
                requireFields(mapWith(subject, [...readers.keys()], map), required ?? {});
            },
            () =>
                readEach(Object.entries(map), ([name, item]) => {
                    const read = readers.get(name);
                    return read === undefined || item === null ? [] : [[name, readItem(name, item, read)] as const];
                }),
        );
        // The cast is safe: each field has its reader's result, and the required ones are present.
        return Object.fromEntries(entries.flat()) as FieldsOf<Fields, Needed>;
    });
}

function requireFields(map: Readonly<Record<string, Json>>, required: Readonly<Record<string, string>>): void {
    readEach(Object.entries(required), ([name, hint]) => {
        if (map[name] === undefined) {
            throw new Error(`${name} is missing; ${hint}`);
        }
    });
}

/** Converts or checks the result of a reader. */
export function refine<From, To>(read: Reader<From>, convert: (result: From) => To): Reader<To> {
    return withShape(read.shape, (value) => convert(read(value)));
}
