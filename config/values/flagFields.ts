/* Translates kubelet flags into the KubeletConfiguration fields that they override. */
import { tableOf } from "../tables/upstream";
import { commaSeparated, pairsOf } from "./goSyntax";
import { coerce, type Kind, parseFlag } from "./kinds";
import type { Json } from "./readers";

/** Flags that are not named like their field. Flags whose field has no check are left out. */
const otherNames: Readonly<Record<string, string>> = {
    "event-qps": "eventRecordQPS",
    "image-gc-high-threshold": "imageGCHighThresholdPercent",
    "image-gc-low-threshold": "imageGCLowThresholdPercent",
    "minimum-image-ttl-duration": "imageMinimumGCAge",
    "registry-qps": "registryPullQPS",
    "reserved-cpus": "reservedSystemCPUs",
};

/** A kubelet flag as the field that it overrides. */
export interface FlagField {
    readonly field: string;
    readonly kind: Kind;
    readonly value: Json;
}

/** The field that a flag overrides, with the flag's value; undefined if it has no field. */
export function flagField(flag: string, values: readonly string[], version: string): FlagField | undefined {
    const name = (new Map(Object.entries(otherNames)).get(flag) ?? flag.replaceAll("-", "")).toLowerCase();
    const [field, kind] = [...tableOf("kubelet", version)].find(([each]) => each.toLowerCase() === name) ?? [];
    return field === undefined || kind === undefined ? undefined : { field, kind, value: valueOf(flag, kind, values) };
}

/** What stands between a name and its value in a flag that sets a map. */
export function separatorOf(flag: string): string {
    return flag === "eviction-hard" || flag === "eviction-soft" ? "<" : "=";
}

/** Repeating a flag extends a list or a map, and replaces any other value. */
function valueOf(flag: string, kind: Kind, values: readonly string[]): Json {
    if (kind === "textMap" || kind === "gateMap") {
        return coerce(kind, Object.fromEntries(pairsOf(values, separatorOf(flag))));
    }
    return kind === "textList" || kind === "list" ? commaSeparated(values) : parseFlag(kind, values.at(-1) ?? "");
}
