import { didYouMean } from "../../base/names";
import { namesOf, otherVersionProblem, tableOf } from "../tables/upstream";
import { goBoolean, pairsOf } from "../values/goSyntax";
import { type Json, quoted } from "../values/readers";
import { allProblems, firstProblem } from "./checks";

type Gates = Readonly<Record<string, Json>>;

/** The Kubernetes version and component details that determine which feature gates are valid. */
export interface GateScope {
    readonly version: string;
    /** Which feature gates are valid: those of Kubernetes ("gates") or etcd ("etcdGates"). @default "gates" */
    readonly table?: "gates" | "etcdGates";
    /**
     * Whether the component emulates an older version (`--emulated-version`), which changes the gates' defaults.
     * @default false
     */
    readonly isEmulated?: boolean;
}

/** Validates a `feature-gates` flag. The caller prefixes the returned error with the flag name. */
export function gateFlagProblem(values: readonly string[], scope: GateScope): string | undefined {
    const pairs = pairsOf(values);
    const [name, wrong] = pairs.find(([, text]) => goBoolean(text) === undefined) ?? [];
    if (name !== undefined) {
        return `: ${name}: ${quoted(wrong ?? "")} is neither true nor false; use the format GateA=true,GateB=false`;
    }
    return gatesProblem(Object.fromEntries(pairs.map(([gate, text]) => [gate, goBoolean(text) === true])), scope);
}

/** Rejects unknown feature gates, changes to locked gates, and gates whose prerequisite gate is disabled. */
export function gatesProblem(
    gates: Gates,
    { version, table = "gates", isEmulated = false }: GateScope,
): string | undefined {
    if (Object.keys(gates).length === 0) {
        return undefined;
    }
    const states = tableOf(table, version);
    const owner = table === "gates" ? `Kubernetes ${version}` : "etcd";
    const problem = allProblems(Object.entries(gates), ([name, value]) => {
        if (!states.has(name)) {
            const hint = didYouMean(name, [...states.keys()], "leave it out");
            return `: ${name}${otherVersionProblem(table, name, version) ?? ` is not a feature gate of ${owner}; ${hint}`}`;
        }
        const other = String(value !== true);
        return states.get(name) === `locked-${other}` && !isEmulated
            ? `: ${name} is locked to ${other} in ${owner}; leave it out`
            : undefined;
    });
    return problem ?? (isEmulated ? undefined : dependencyProblem(gates, version));
}

/**
 * Returns a function that tells whether a feature gate is enabled. The answer is undefined if this Kubernetes version
 * lacks the gate, or if the result could depend on the AllAlpha or AllBeta gate.
 */
export function gateReader(gates: Gates, version: string): (name: string) => boolean | undefined {
    const states = tableOf("gates", version);
    return (name) => {
        if (name in gates) {
            return gates[name] === true;
        }
        return "AllAlpha" in gates || "AllBeta" in gates ? undefined : states.get(name)?.endsWith("true");
    };
}

function dependencyProblem(gates: Gates, version: string): string | undefined {
    const isEnabled = gateReader(gates, version);
    return firstProblem(pairsOf(namesOf("gateDependencies", version), ":"), ([name, needed]) =>
        isEnabled(name) === true && isEnabled(needed) === false
            ? `: ${name} depends on ${needed}; enable ${needed}, or disable ${name}`
            : undefined,
    );
}
