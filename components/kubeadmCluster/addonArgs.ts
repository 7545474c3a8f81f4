import * as pulumi from "@pulumi/pulumi";
import { throwAll } from "../../base/problems";
import { addonKeys } from "../../config/addons";
import { publicAddonKeys, secretInPublicKey } from "../../config/rules/addons";
import { unknownKind } from "../addons/releases/userReleases";
import type { KubeadmClusterArgs } from "./args";
import { isMap } from "./values";

const placeholder = "known-during-the-update.invalid";
const placeholderManifest = `{apiVersion: v1, kind: ${unknownKind}, metadata: {name: ${placeholder}}}`;

/** Placeholders for values that are unknown during a preview, by argument path (such as `manifests.0.yaml`). */
const placeholders: readonly (readonly [RegExp, unknown])[] = [
    [/^addonSecrets(\.[^.]+)?$/, {}],
    [/^manifests\.\d+\.yaml$/, placeholderManifest],
    [/^(charts\.\d+\.values|traefik\.flags)$/, { unknown: placeholder }],
    [/^(charts\.\d+\.values\.|addonSecrets\.|traefik\.(flags\.|address$))/, placeholder],
    [/^kubeconfigs\.[^.]+\.(role|namespaces\.\d+)$/, "known-during-the-update"],
    [/^loadBalancerAddresses\.\d+$/, (path: string) => `0.1.0.${path.replace(/\D+/, "")}`],
];

/**
 * Replaces unknown Pulumi outputs in the addon arguments with placeholders during a preview. Without placeholders, the
 * preview would show those addons as removed. Throws if an unknown field has no placeholder.
 */
export function knownAddonArgs(subject: string, args: Readonly<Record<string, unknown>>): Record<string, unknown> {
    const problems: string[] = [];
    const fill = (value: unknown, path: string): unknown => {
        if (pulumi.isUnknown(value)) {
            const [, standIn] = placeholders.find(([pattern]) => pattern.test(path)) ?? [];
            if (standIn === undefined) {
                problems.push(
                    `${path}: must be known during the preview; use a plain value, or create the resource that provides the value in an earlier update`,
                );
            }
            return typeof standIn === "function" ? (standIn as (path: string) => string)(path) : standIn;
        }
        if (Array.isArray(value)) {
            return value.map((item, index) => fill(item, `${path}.${index}`));
        }
        return isMap(value)
            ? Object.fromEntries(Object.entries(value).map(([key, item]) => [key, fill(item, `${path}.${key}`)]))
            : value;
    };
    const pending = [...addonKeys, "addonSecrets", "kubeconfigs", "rotation", "adoption"].filter((key) =>
        pulumi.containsUnknowns(args[key]),
    );
    const filled = Object.fromEntries(pending.map((key) => [key, fill(args[key], key)]));
    throwAll(subject, problems);
    return filled;
}

/** Throws if an addon argument that would be stored in plain text contains a Pulumi secret. */
export async function refuseSecretAddons(name: string, args: KubeadmClusterArgs): Promise<void> {
    const isSecret = await Promise.all(
        publicAddonKeys.map((key) => pulumi.isSecret(pulumi.output<unknown>(args[key]))),
    );
    throwAll(`KubeadmCluster ${name}`, publicAddonKeys.filter((_, index) => isSecret[index]).map(secretInPublicKey));
}
