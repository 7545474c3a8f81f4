import type { ClusterConfig } from "../clusterConfig";
import { areKubeletsVerifiable } from "../kubeletCertificates";
import { filePatch, filesFolder, kubeadmMounts, normalizePath, pathsIn } from "../staticPodFiles";
import { fileFlags } from "../tables/fileFlags";
import { type ExtraArgsKey, extraArgsKeys, ownFlagReason } from "../tables/ownFlags";
import { minorsWithTables, tableOf } from "../tables/upstream";
import { isNumeric } from "../values/kinds";
import type { ExtraArgs } from "../values/readers";
import { staticPods } from "../values/staticPods";
import { parseVersion } from "../values/version";
import { flagCombinationRules } from "./flagCombinations";
import { componentNames, flagProblem } from "./flags";
import { flagValueProblem } from "./flagValues";
import { nodeMaskProblem } from "./nodeMask";
import { imagesIn, mountPathsIn, patchesOf } from "./patchContents";

/**
 * Flags that Kubernetes has removed. `since` is the first minor version without the flag, and `instead` tells the user
 * what replaces it.
 */
const removedFlags: readonly { key: ExtraArgsKey; flag: RegExp; since: number; instead: string }[] = [
    {
        key: "apiServerExtraArgs",
        flag: /^cloud-(provider|config)$/,
        since: 33,
        instead: "run a cloud controller manager instead",
    },
    {
        key: "controllerManagerExtraArgs",
        flag: /^concurrent-service-syncs$/,
        since: 37,
        instead: "leave it out, because the cloud controller manager now handles LoadBalancer Services",
    },
    {
        key: "etcdExtraArgs",
        flag: /^experimental-/,
        since: 37,
        instead: "drop the experimental- prefix; if the option became a feature gate, set it in feature-gates instead",
    },
];

/** The host paths that kubeadm mounts into the etcd static pod. kubeadm has no `extraVolumes` for etcd. */
const etcdMounts = ["/etc/kubernetes/pki/etcd", "/var/lib/etcd"];

/**
 * Validates extra flags: each must exist, have a value of the right type, and not override a flag that the cluster
 * depends on.
 */
export function extraArgsRules(config: ClusterConfig): string[] {
    return componentFlagRules.flatMap((rule) => rule(config));
}

/** The parts of `extraArgsRules`, one for each component. */
export const componentFlagRules = extraArgsKeys.map((key) => (config: ClusterConfig): string[] => {
    const problems = Object.entries(config[key]).flatMap(([flag, value]) => {
        const problem =
            forbiddenFlagProblem(key, flag, config.kubernetesVersion) ??
            flagProblem(key, flag, config[key], config.kubernetesVersion) ??
            flagValueProblem(key, flag, [value].flat()) ??
            fileProblem(key, flag, value, config) ??
            kubeletAuthorityProblem(flag, config) ??
            nodeMaskProblem(flag, config);
        return problem === undefined ? [] : [`${key}: ${flag}${problem}`];
    });
    return key === "apiServerExtraArgs" && problems.length === 0 ? flagCombinationRules(config) : problems;
});

/** Whether a flag takes a number. `key` selects the component, as in "apiServerExtraArgs". */
export function takesNumber(key: string, flag: string): boolean {
    const table = [...extraArgsKeys, "kubeletExtraArgs" as const].find((each) => each === key);
    return table !== undefined && minorsWithTables().some((minor) => isNumeric(tableOf(table, minor).get(flag)));
}

/**
 * Rejects flags that pulumi-kubeadm sets itself, or that Kubernetes has removed. The caller prefixes the error with the
 * flag name.
 */
function forbiddenFlagProblem(key: ExtraArgsKey, flag: string, version: string): string | undefined {
    const minor = parseVersion(version)?.minor ?? 0;
    const removed = removedFlags.find((each) => each.key === key && each.flag.test(flag) && minor >= each.since);
    const own = ownFlagReason(key, flag);
    if (own !== undefined) {
        return ` ${own}`;
    }
    return removed === undefined ? undefined : ` was removed in Kubernetes 1.${removed.since}; ${removed.instead}`;
}

function kubeletAuthorityProblem(flag: string, config: ClusterConfig): string | undefined {
    return flag === "kubelet-certificate-authority" && !areKubeletsVerifiable(config)
        ? " would break kubectl logs and exec for kubelets whose certificates are not signed by the cluster CA; leave it out"
        : undefined;
}

/**
 * Checks that the files named by a flag are mounted into the static pod. The caller prefixes the returned error with
 * the flag name.
 */
function fileProblem(
    key: ExtraArgsKey,
    flag: string,
    value: ExtraArgs[string],
    { etcd, patches, extraVolumes, controlPlaneFiles }: ClusterConfig,
): string | undefined {
    const name = componentNames[key];
    const pod = staticPods.find((each) => key === `${each}ExtraArgs`);
    const isStatic = pod !== undefined || etcd === "stacked";
    if (fileFlags[key]?.includes(flag) !== true || !isStatic) {
        return undefined;
    }
    // The audit log needs a writable mount. The other file flags only read their files.
    const isWritten = flag === "audit-log-path";
    const userPatches = patchesOf(name, pod === undefined ? patches : { ...patches, [filePatch(pod)]: "" });
    // Require no mount if a patch sets a custom image, because that image may already contain the flag's file.
    if (!isWritten && userPatches.some((patch) => imagesIn(patch, name).length > 0)) {
        return undefined;
    }
    const mounts =
        pod === undefined
            ? etcdMounts
            : [
                  ...kubeadmMounts[pod],
                  ...(extraVolumes[pod] ?? []).map(({ mountPath }) => normalizePath(mountPath)),
                  ...(isWritten ? [] : Object.keys(controlPlaneFiles).map((file) => `${filesFolder}/${file}`)),
              ];
    const places = [...mounts, ...userPatches.flatMap(mountPathsIn).map(normalizePath)];
    const unseen = pathsIn(flag, value).find((path) => !places.some((place) => `${path}/`.startsWith(`${place}/`)));
    const instead =
        pod === undefined
            ? "put the file on each control plane, under /etc/kubernetes/pki/etcd"
            : (isWritten ? "" : `add the file to controlPlaneFiles and use ${filesFolder}/NAME, or `) +
              `mount the file's folder with extraVolumes.${pod}`;
    return unseen === undefined
        ? undefined
        : `: ${name} cannot access the host path ${unseen}, which is not mounted; ${instead}`;
}
