import { isDeepStrictEqual } from "node:util";
import { ProblemsError } from "../../../base/problems";
import { mergeSettings, type Settings } from "../../../components/node/componentConfig";
import { platforms } from "../../../components/platforms/platforms";
import { parseConfig } from "../../../config";
import { rawValue } from "../../../config/readKeys";
import { isMap, type Json, messageOf } from "../../../config/values/readers";
import type { SourceDocument } from "./documents";
import { type Mappings, mappingsOf, type Outcome } from "./mappings";

/** A remark on a field of the input, such as `ClusterConfiguration.etcd.external`. */
export interface FieldNote {
    readonly field: string;
    readonly reason: string;
}

/** The result of an import, as `--json` prints it. */
export interface Conversion {
    /** The resulting stack configuration. Its keys omit the Pulumi project prefix. */
    readonly config: Settings;
    /** kubeadm fields that were left out because they would make no difference to the cluster. */
    readonly unneeded: readonly FieldNote[];
    /** Fields that were converted to a key with a slightly different meaning. */
    readonly notes: readonly FieldNote[];
    /** Fields that could not be carried over. */
    readonly skipped: readonly FieldNote[];
    /**
     * Validation errors that `pulumi preview` would report. The invalid values stay in `config` for the user to fix.
     */
    readonly problems: readonly string[];
}

type FieldOutcome = Exclude<Outcome, { fields: unknown }> & { readonly field: string };
type Assignment = Extract<FieldOutcome, { to: unknown }>;

/** Converts kubeadm's documents into config keys, and reports each field that was not converted. */
export function convert(documents: readonly SourceDocument[]): Conversion {
    const outcomes = documents.flatMap(outcomesOf).map(resolveOverlap);
    const assignments = outcomes.filter((each) => "to" in each);
    const assigned = assignments
        .map(({ to, value }) => to.reduceRight<unknown>((inner, key) => ({ [key]: inner }), value) as Settings)
        .reduce(mergeSettings, {});
    // If kube-proxy is disabled, also set `cni: none`, because the default CNI plugin, flannel, needs kube-proxy.
    const config = assigned["kubeProxyMode"] === "none" ? { ...assigned, cni: "none" } : assigned;
    return {
        config,
        unneeded: outcomes.flatMap((each) => ("unneeded" in each ? { field: each.field, reason: each.unneeded } : [])),
        notes: assignments.flatMap(({ field, note }) => (note === undefined ? [] : { field, reason: note })),
        skipped: outcomes.flatMap((each) => ("skipped" in each ? { field: each.field, reason: each.skipped } : [])),
        problems: problemsOf(config),
    };
}

function outcomesOf(document: SourceDocument): FieldOutcome[] {
    const { kind, fields } = document;
    const mappings = mappingsOf(document);
    return mappings === undefined
        ? [{ field: kind, skipped: "documents of this kind cannot be imported" }]
        : mapFields(fields, mappings, "").map((outcome) => ({ ...outcome, field: `${kind}.${outcome.field}` }));
}

function mapFields(fields: SourceDocument["fields"], mappings: Mappings, prefix: string): FieldOutcome[] {
    return Object.entries(fields).flatMap(([name, value]) => {
        const field = `${prefix}${name}`;
        const isListed = Object.hasOwn(mappings, field);
        // Skip an empty value if the field is listed in `mappings`, because kubeadm treats it as unset. Elsewhere an
        // empty value can matter: the kubelet's `resolvConf: ""` differs from its default.
        if (value === null || (isListed && (value === "" || isDeepStrictEqual(value, {})))) {
            return [];
        }
        try {
            const outcome = (mappings[isListed ? field : `${prefix}*`] ?? unmapped)(value, name);
            return "fields" in outcome ? mapFields(outcome.fields, mappings, `${field}.`) : [{ ...outcome, field }];
        } catch (error) {
            return [{ field, skipped: messageOf(error) }];
        }
    });
}

function unmapped(value: Json): Outcome {
    return isMap(value) ? { fields: value } : { skipped: "is not a field of kubeadm v1beta3 or v1beta4" };
}

/**
 * Resolves conflicts between kubeadm fields that map to the same config key. SAN lists are merged; for other keys, the
 * first value wins.
 */
function resolveOverlap(outcome: FieldOutcome, _: number, all: readonly FieldOutcome[]): FieldOutcome {
    if (!("to" in outcome)) {
        return outcome;
    }
    const sharing = all.filter((each): each is Assignment => "to" in each && isDeepStrictEqual(each.to, outcome.to));
    const key = outcome.to.join(".");
    if (key.endsWith("SANs")) {
        return { ...outcome, value: [...new Set(sharing.flatMap(({ value }) => value))] };
    }
    const [first = outcome] = sharing;
    return isDeepStrictEqual(first.value, outcome.value)
        ? outcome
        : { field: outcome.field, skipped: `${first.field} already sets ${key} to another value` };
}

/** Validates the converted config. Skips platform-specific checks, since a kubeadm configuration lists no machines. */
function problemsOf(config: Settings): readonly string[] {
    const texts = Object.fromEntries(Object.entries(config).map(([key, value]) => [key, rawValue(value)]));
    const hosts = { ...platforms.hosts, rules: () => [] };
    try {
        parseConfig({ ...platforms, hosts }, "imported", { ...texts, platform: "hosts" });
        return [];
    } catch (error) {
        if (error instanceof ProblemsError) {
            return error.problems;
        }
        throw error;
    }
}
