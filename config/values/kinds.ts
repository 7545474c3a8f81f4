import { goBoolean, goFloat, goInteger, quantityOf, secondsOf } from "./goSyntax";
import { isList, isMap, type Json, quoted } from "./readers";

const notDuration = "is not a duration; use a value such as 30s or 1h30m";

const kinds = {
    text: { fits: isText, unlike: "is not text" },
    trueOrFalse: { fits: isTrueOrFalse, unlike: "is neither true nor false" },
    wholeNumber: { fits: Number.isSafeInteger, unlike: "is not a whole number of at most 15 digits" },
    int32: { fits: (value) => value === (Number(value) | 0), unlike: "is not a whole number that fits into 32 bits" },
    unsigned: {
        fits: (value) => Number.isSafeInteger(value) && Number(value) >= 0,
        unlike: "is not a whole number of 0 or more",
    },
    number: { fits: Number.isFinite, unlike: "is not a number" },
    duration: { fits: isDuration, unlike: notDuration },
    durationOrNumber: { fits: (value) => isDuration(value) || Number.isInteger(value), unlike: notDuration },
    quantity: {
        fits: (value) => Number.isFinite(isText(value) ? quantityOf(value) : value),
        unlike: "is not a quantity; use a value such as 64Ki",
    },
    list: { fits: isList, unlike: "is not a list" },
    textList: { fits: (value) => isList(value) && value.every(isText), unlike: "is not a list of strings" },
    textMap: { fits: mapsTo(isText), unlike: 'is not a map of strings; use the form {memory: "500Mi"}' },
    gateMap: { fits: mapsTo(isTrueOrFalse), unlike: "is not a map of true or false values" },
    listMap: { fits: mapsTo(isList), unlike: "is not a map of lists" },
} satisfies Record<string, { fits: (value: Json) => boolean; unlike: string }>;

/** The type of a flag or configuration field of a Kubernetes component, such as the kubelet. */
export type Kind = keyof typeof kinds;

/**
 * Returns an error message if a value has the wrong type.
 *
 * @param typed - the user's original input, to show in the message
 */
export function typeProblem(kind: Kind, value: Json, typed = value): string | undefined {
    return kinds[kind].fits(value) ? undefined : `: ${quoted(typed)} ${kinds[kind].unlike}`;
}

/** Whether values of a type are numbers. */
export function isNumeric(kind: Kind | undefined): boolean {
    return kind === "wholeNumber" || kind === "int32" || kind === "unsigned" || kind === "number";
}

/**
 * Converts a flag's text to the given type, using Go's syntax. Invalid text yields a value that `typeProblem` rejects.
 */
export function parseFlag(kind: Kind, text: string): Json {
    if (isNumeric(kind)) {
        return kind === "number" ? goFloat(text) : goInteger(text);
    }
    return kind === "trueOrFalse" ? (goBoolean(text) ?? text) : text;
}

function mapsTo(fits: (value: Json) => boolean): (value: Json) => boolean {
    return (value) => isMap(value) && Object.values(value).every(fits);
}

function isText(value: Json): value is string {
    return typeof value === "string";
}

function isDuration(value: Json): boolean {
    return isText(value) && !Number.isNaN(secondsOf(value));
}

function isTrueOrFalse(value: Json): boolean {
    return typeof value === "boolean";
}

/**
 * Fixes YAML quoting mistakes: "50" becomes 50 for a numeric field, and 50 becomes "50" for a string field. Other
 * values are returned unchanged.
 */
export function coerce(kind: Kind | undefined, value: Json): Json {
    if (isMap(value) && (kind === "textMap" || kind === "gateMap")) {
        const convert = (each: Json): Json => {
            if (kind === "gateMap") {
                return coerce("trueOrFalse", each);
            }
            return typeof each === "object" ? each : String(each);
        };
        return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, convert(each)]));
    }
    if (typeof value !== "string") {
        const wantsText = kind === "text" || (kind === "duration" && value === 0);
        return wantsText && typeof value === "number" ? String(value) : value;
    }
    if (kind === "trueOrFalse") {
        return goBoolean(value.trim()) ?? value;
    }
    return isNumeric(kind) && /^-?(0|[1-9]\d{0,14})(\.\d+)?$/.test(value.trim()) ? Number(value) : value;
}
