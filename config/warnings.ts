import type { ClusterConfig } from "./clusterConfig";
import { FieldReader } from "./rules/combinations";
import { extraArgsKeys } from "./tables/ownFlags";
import { invisible, quoted } from "./values/readers";

/** The signals for which the kubelet has a default hard eviction threshold. */
const defaultSignals = [
    "memory.available",
    "nodefs.available",
    "nodefs.inodesFree",
    "imagefs.available",
    "imagefs.inodesFree",
];

/** Warnings about settings that are valid but probably mistakes. */
export function configWarnings(config: ClusterConfig): string[] {
    return [
        ...evictionWarnings("kubelet", new FieldReader([config.kubelet])),
        ...Object.entries(config.workerPools)
            .filter(([, { kubelet }]) => "evictionHard" in kubelet)
            .flatMap(([pool, { kubelet }]) =>
                evictionWarnings(`workerPools: ${pool}: kubelet`, new FieldReader([config.kubelet, kubelet])),
            ),
        ...extraArgsKeys.flatMap((key) =>
            Object.entries(config[key]).flatMap(([flag, value]) => {
                const [found] = [value].flat().join().match(invisible) ?? [];
                return found === undefined
                    ? []
                    : [`${key}: ${flag} contains the invisible character ${quoted(found)}; retype the value`];
            }),
        ),
    ];
}

function evictionWarnings(key: string, fields: FieldReader): string[] {
    const lost = defaultSignals.filter((signal) => !(signal in fields.map("evictionHard")));
    return fields.has("evictionHard") && lost.length > 0 && fields.value("mergeDefaultEvictionSettings") === undefined
        ? [
              `${key}: evictionHard turns off the default thresholds for ${lost.join(", ")}; ` +
                  "set mergeDefaultEvictionSettings to true to keep them, or to false to silence this warning",
          ]
        : [];
}
