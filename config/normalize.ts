import { isDeepStrictEqual } from "node:util";
import type { ClusterConfig } from "./clusterConfig";
import type { ExtraArgsKey } from "./tables/ownFlags";
import { requiredFields, type RequiredFields, requiredFlags } from "./tables/requiredValues";
import { tableOf } from "./tables/upstream";
import { goBoolean } from "./values/goSyntax";
import { coerce, type Kind } from "./values/kinds";
import { type ExtraArgs, isMap, type Json } from "./values/readers";

type Fields = Readonly<Record<string, Json>>;

/**
 * Converts the settings of Kubernetes, etcd and containerd to a canonical form, so that writing the same setting
 * differently restarts nothing. Converts types ("50" becomes 50), drops null fields, and drops values that
 * pulumi-kubeadm always sets itself.
 */
export function normalizeSettings(config: ClusterConfig): ClusterConfig {
    const required = requiredFields(config);
    const fields = (key: keyof typeof required, given: Fields): Fields =>
        normalizeFields(given, required[key], tableOf(key, config.kubernetesVersion));
    return {
        ...config,
        apiServerExtraArgs: withoutRequiredFlags(config, "apiServerExtraArgs"),
        controllerManagerExtraArgs: withoutRequiredFlags(config, "controllerManagerExtraArgs"),
        schedulerExtraArgs: withoutRequiredFlags(config, "schedulerExtraArgs"),
        etcdExtraArgs: withoutRequiredFlags(config, "etcdExtraArgs"),
        kubelet: fields("kubelet", config.kubelet),
        kubeProxy: fields("kubeProxy", config.kubeProxy),
        containerd: withoutVersion(config.containerd),
        workerPools: Object.fromEntries(
            Object.entries(config.workerPools).map(([name, pool]) => [
                name,
                { ...pool, kubelet: fields("kubelet", pool.kubelet), containerd: withoutVersion(pool.containerd) },
            ]),
        ),
    };
}

/** Drops a leading `version = 3` from the user's containerd TOML, because that line is added automatically. */
function withoutVersion(toml: string): string {
    return toml.replace(/^((?:[ \t]*(?:#.*)?\r?\n)*)[ \t]*version *= *3 *(?:#.*)?(?=\r?\n|$)/, "$1");
}

function withoutRequiredFlags(config: ClusterConfig, key: ExtraArgsKey): ExtraArgs {
    const required = requiredFlags(config)[key];
    const isRequired = (flag: string, values: readonly string[]): boolean =>
        values.length > 0 && values.every((text) => [text, goBoolean(text) ?? text].some((v) => v === required[flag]));
    return Object.fromEntries(Object.entries(config[key]).filter(([flag, value]) => !isRequired(flag, [value].flat())));
}

function normalizeFields(
    given: Fields,
    required: RequiredFields,
    kinds: ReadonlyMap<string, Kind>,
    above = "",
): Fields {
    return Object.fromEntries(
        Object.entries(given).flatMap(([name, raw]): [string, Json][] => {
            const field = `${above}${name}`;
            const inner = isMap(raw) ? normalizeFields(raw, required, kinds, `${field}.`) : raw;
            const value = coerce(kinds.get(field), inner);
            const isEmptied = isDeepStrictEqual(inner, {}) && !isDeepStrictEqual(raw, {});
            const unchanged = [null, ...(Object.hasOwn(required, field) ? (required[field] ?? []) : [])];
            return isEmptied || unchanged.some((each) => isDeepStrictEqual(each, value)) ? [] : [[name, value]];
        }),
    );
}
