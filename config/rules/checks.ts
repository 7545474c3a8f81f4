import { didYouMean } from "../../base/names";
import { type NameList, namesOf } from "../tables/upstream";
import { secondsOf } from "../values/goSyntax";
import { isList, type Json, quoted } from "../values/readers";

/**
 * Validates the value of a flag or field, after its type has been checked. Returns an error message, or undefined if
 * the value is valid. The caller prefixes the message with the flag or field name.
 */
export type Check = (value: Json, version: string) => string | undefined;

/** Value checks, keyed by the name of the flag or field that they validate. */
export type Checks = Readonly<Record<string, Check>>;

/** Checks the items in order, and returns the first error message, if any. */
export function firstProblem<T>(items: readonly T[], problemOf: (item: T) => string | undefined): string | undefined {
    return items.map((item) => problemOf(item)).find((problem) => problem !== undefined);
}

/** Checks all items, and joins their error messages into one. */
export function allProblems<T>(items: readonly T[], problemOf: (item: T) => string | undefined): string | undefined {
    const problems = new Set(items.flatMap((item) => problemOf(item) ?? []));
    return problems.size === 0 ? undefined : [...problems].join("; also");
}

/** Builds a check for a string or a list of strings. Empty strings always pass, since they mean "use the default". */
export function eachText(problemOf: (text: string, version: string) => string | undefined): Check {
    return (value, version) =>
        allProblems(isList(value) ? value : [value], (text) => {
            const problem = typeof text === "string" && text !== "" ? problemOf(text, version) : undefined;
            return problem === undefined ? undefined : `: ${quoted(text)} ${problem}`;
        });
}

/** Builds a check that reports `problem` for any string that fails `isValid`. */
export function textThat(isValid: (text: string) => boolean, problem: string): Check {
    return eachText((text) => (isValid(text) ? undefined : problem));
}

/** Builds a check that accepts only the listed values. */
export function among(...words: readonly string[]): Check {
    return textThat((text) => words.includes(text), `is not known; use ${words.join(" or ")}`);
}

/** Builds a check that rejects a name, such as an admission plugin, if the Kubernetes version does not know it. */
export function knownIn(list: NameList): Check {
    return eachText((text, version) => {
        const names = namesOf(list, version);
        if (names.includes(text)) {
            return undefined;
        }
        // Suggest only names of similar length, since the aim is to catch typos. For example, PodSecurityPolicy is a
        // removed plugin, not a typo for PodSecurity.
        const similar = names.filter((name) => Math.abs(name.length - text.length) <= 2);
        return names.length < 10
            ? `is not known; use ${names.join(" or ")}`
            : `is not known to Kubernetes ${version}; ${didYouMean(text, similar, "remove it from the list")}`;
    });
}

/** Builds a check that a number or duration is between `least` and `most`, inclusive. */
export function range(least: number | string, most: number | string = Infinity): Check {
    const size = (value: Json): number => (typeof value === "string" ? secondsOf(value) : Number(value));
    const allowed = most === Infinity ? `${least} or more` : `${least} to ${most}`;
    return (value) =>
        size(value) < size(least) || size(value) > size(most)
            ? `: ${quoted(value)} is too ${size(value) < size(least) ? "low" : "high"}; use ${allowed}`
            : undefined;
}

/** Gives several flags or fields the same check. */
export function forAll(names: readonly string[], check: Check): Checks {
    return Object.fromEntries(names.map((name) => [name, check]));
}

/** Validates `show-hidden-metrics-for-version`, which must name the minor version before the cluster's. */
export const previousMinor: Check = (value, version) => among(`1.${Number(version.split(".")[1]) - 1}`)(value, version);
