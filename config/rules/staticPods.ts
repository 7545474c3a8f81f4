import { posix } from "node:path";
import { clusterAddresses } from "../proxy";
import type { ClusterConfig } from "../clusterConfig";
import { normalizePath, kubeadmMounts } from "../staticPodFiles";
import { type HostPathMount, type StaticPod, staticPods } from "../values/staticPods";
import { isDnsLabel, repeated } from "../../base/names";

// The values of `type` in Kubernetes' HostPathVolumeSource.
const pathTypes = ["", "DirectoryOrCreate", "Directory", "FileOrCreate", "File", "Socket", "CharDevice", "BlockDevice"];
/** Names of kubeadm's own volumes. An extra volume of the same name would replace one of them. */
const kubeadmVolumeNames =
    /^(ca-certs|etc-ca-certificates|etc-pki-(ca-trust|tls-certs)|flexvolume-dir|k8s-certs|kubeconfig|usr-(local-)?share-ca-certificates)$/;

/** Validates `extraVolumes` and `extraEnvs`, which kubeadm copies into the static pod manifests unchecked. */
export function staticPodRules(config: ClusterConfig): string[] {
    const { extraVolumes: volumes, extraEnvs: envs } = config;
    return [
        ...staticPods.flatMap((pod) => volumeProblems(pod, volumes[pod] ?? [])),
        ...Object.entries(envs).flatMap(([pod, variables]) => proxyProblems(pod, Object.keys(variables), config)),
        ...Object.entries(envs).flatMap(([pod, variables]) =>
            Object.keys(variables)
                .filter((name) => !/^[ -<>-~]+$/.test(name))
                .map((name) => `extraEnvs: ${pod}: "${name}" is not a valid variable name; use one like HTTPS_PROXY`),
        ),
    ];
}

/**
 * Requires NO_PROXY whenever HTTP_PROXY or HTTPS_PROXY is set. Otherwise, calls to kubelets, webhooks and other
 * components would go through the proxy too.
 */
function proxyProblems(pod: string, variables: readonly string[], config: ClusterConfig): string[] {
    const proxy = variables.find((name) => /^https?_proxy$/i.test(name));
    const direct = clusterAddresses(config).join(",");
    return proxy === undefined || variables.some((name) => /^no_proxy$/i.test(name))
        ? []
        : [
              `extraEnvs: ${pod}: ${proxy} would also apply to traffic bound for nodes, pods and Services; ` +
                  `add NO_PROXY with ${direct} and the CIDR of the node network`,
          ];
}

function volumeProblems(pod: StaticPod, mounts: readonly HostPathMount[]): string[] {
    const key = `extraVolumes: ${pod}:`;
    const names = mounts.map(({ name }) => name);
    const places = mounts.map(({ mountPath }) => normalizePath(mountPath));
    const twice = (field: string, values: readonly string[]): string[] =>
        repeated(values).map((value) => `${key} ${field} ${value} is given more than once`);
    return [
        ...mounts.flatMap(({ name, hostPath, mountPath, pathType }) => [
            ...(isDnsLabel(name) ? [] : [`${key} "${name}" is not a DNS label; use a name such as audit`]),
            ...(kubeadmVolumeNames.test(name)
                ? [`${key} ${name} is a volume name that kubeadm uses; use another name`]
                : []),
            ...[hostPath, mountPath].flatMap((path) => {
                const problem = pathProblem(path);
                return problem === undefined ? [] : [`${key} ${name}: "${path}" ${problem}`];
            }),
            ...(kubeadmMounts[pod].includes(normalizePath(mountPath))
                ? [`${key} ${name}: kubeadm mounts ${mountPath} itself; give another mountPath`]
                : []),
            ...(pathTypes.includes(pathType)
                ? []
                : [`${key} ${name}: pathType "${pathType}" is not known; use ${pathTypes.slice(1).join(", ")}`]),
        ]),
        ...twice("name", names),
        ...twice("mountPath", places),
    ];
}

/**
 * Checks that a path is absolute and has no ".." segment; Kubernetes rejects ".." in a hostPath. The caller prefixes
 * the returned error with the path.
 */
function pathProblem(path: string): string | undefined {
    if (!path.startsWith("/")) {
        return "is not an absolute path; use a path such as /etc/kubernetes/audit";
    }
    return path.split("/").includes("..")
        ? `contains a parent reference (..); write ${posix.normalize(path)}`
        : undefined;
}
