import { parse } from "yaml";
import { didYouMean } from "../base/names";
import { rules } from "./rules";

/** The stack configuration key that sets the rules' enforcement levels. */
const key = "kubeadm-policy:levels";
const levels = ["advisory", "mandatory", "disabled"];

/**
 * The format of `--policy-pack-config`: maps a rule's name, or `all`, to an enforcement level or to an object of
 * settings.
 */
export type Levels = Readonly<Record<string, string | Readonly<Record<string, unknown>>>>;

/** Reads the policies' enforcement levels from the text of a stack file. Throws if they are invalid. */
export function levelsIn(text: string): Levels {
    const { config } = parse(text) as { readonly config?: Readonly<Record<string, unknown>> };
    const given = config?.[key];
    if (typeof given !== "object" || given === null || Array.isArray(given)) {
        throw new Error(`${key} is not a map; use the form {audit-log: advisory}, or {} for the default levels`);
    }
    const problems = Object.entries(given).flatMap(([name, value]: [string, unknown]) => problemsOf(name, value));
    if (problems.length > 0) {
        throw new Error(problems.map((problem) => `${key}: ${problem}`).join("\n"));
    }
    // The cast is safe: every entry was validated.
    return given as Levels;
}

function problemsOf(name: string, value: unknown): string[] {
    const names = ["all", ...rules.map((rule) => rule.name)];
    if (!names.includes(name)) {
        return [`there is no rule ${name}; ${didYouMean(name, names, `use one of ${names.join(", ")}`)}`];
    }
    const settings = typeof value === "object" && value !== null ? value : { enforcementLevel: value };
    const fields = name === "kubernetes-end-of-life" ? ["enforcementLevel", "days"] : ["enforcementLevel"];
    return Object.entries(settings).flatMap(([field, setting]: [string, unknown]) => {
        const shown = JSON.stringify(setting);
        if (!fields.includes(field)) {
            return [`${name}: unknown field ${field}; use ${fields.join(" and ")}`];
        }
        if (field === "days") {
            const isFine = typeof setting === "number" && Number.isInteger(setting) && setting >= 0;
            return isFine ? [] : [`${name}: days: ${shown} is not a number of days`];
        }
        return typeof setting === "string" && levels.includes(setting)
            ? []
            : [`${name}: ${shown} is not an enforcement level; use ${levels.join(", ")}`];
    });
}
