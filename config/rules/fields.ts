import { nearest } from "../../base/names";
import type { ClusterConfig } from "../clusterConfig";
import { overriddenFields } from "../kubeletFlags";
import { autoscalingKubelet } from "../pools";
import { otherVersionProblem, tableOf } from "../tables/upstream";
import { typeProblem } from "../values/kinds";
import { isMap, type Json } from "../values/readers";
import type { Checks } from "./checks";
import { combinationProblems } from "./combinations";
import { kubeletCombinations } from "./kubeletCombinations";
import { kubeletChecks } from "./kubeletValues";
import { kubeProxyChecks, kubeProxyCombinations } from "./kubeProxyValues";
import { assignmentsIn, patchesOf } from "./patchContents";

type Fields = Readonly<Record<string, Json>>;

/** KubeletConfiguration fields that the user must not set, each with its error message. */
const managedKubeletFields: Readonly<Record<string, string>> = {
    address: "would give all nodes the same address; leave it out",
    apiVersion: "is set automatically; leave it out",
    cgroupDriver: "must be systemd, to match containerd; leave it out",
    clusterDomain: "is controlled by the key dnsDomain; set that key instead",
    containerRuntimeEndpoint: "is set automatically to the containerd socket; leave it out",
    failCgroupV1: "is controlled by the key allowCgroupV1; set that key instead",
    healthzPort: "cannot change: kubeadm checks kubelet health on the default port; leave it out",
    kind: "is set automatically; leave it out",
    port: "cannot change: firewall rules and health checks use the default port; leave it out",
    registerNode: "must stay true, or nodes cannot join; leave it out",
    registerWithTaints: "cannot be set here; set controlPlaneTaints, workerTaints or the taints of a pool",
    serverTLSBootstrap:
        "would break kubectl logs and kubectl exec, " +
        "because no controller approves the kubelets' serving certificates; leave it out",
    staticPodPath: "cannot change: kubeadm writes its manifests to the default folder; leave it out",
};

/** KubeProxyConfiguration fields that the user must not set. Nested fields are written with dots. */
const managedKubeProxyFields: Readonly<Record<string, string>> = {
    apiVersion: "is set automatically; leave it out",
    bindAddress: "would give all nodes the same address; leave it out",
    "clientConnection.kubeconfig": "is set by kubeadm; leave it out",
    clusterCIDR: "is controlled by the key podSubnet; set that key instead",
    hostnameOverride: "is set automatically to the name of each node; leave it out",
    kind: "is set automatically; leave it out",
    mode: "is controlled by the key kubeProxyMode; set that key instead",
};

/** How to validate the configuration file of the kubelet or of kube-proxy. */
interface Component {
    /** The `kind` of the configuration file, such as KubeletConfiguration. */
    readonly kind: string;
    readonly table: "kubelet" | "kubeProxy";
    /** Fields that the user must not set, each with its error message. */
    readonly own: Readonly<Record<string, string>>;
    readonly checks: Checks;
}

const kubelet: Component = {
    kind: "KubeletConfiguration",
    table: "kubelet",
    own: managedKubeletFields,
    checks: kubeletChecks,
};
const kubeProxy: Component = {
    kind: "KubeProxyConfiguration",
    table: "kubeProxy",
    own: managedKubeProxyFields,
    checks: kubeProxyChecks,
};

/** The part of `kubeletRules` that can run even if the pools, flags or patches cannot be read. */
export function kubeletFieldRules(config: ClusterConfig): string[] {
    return fieldProblems(config.kubelet, kubelet, config.kubernetesVersion).map((problem) => `kubelet: ${problem}`);
}

/** Returns a test of whether a kubelet field's value is unknown, because it is invalid or a patch sets it. */
export function uncertainKubeletFields(config: ClusterConfig): (field: string, layers: readonly Fields[]) => boolean {
    const assignments = patchesOf("kubeletconfiguration", config.patches).flatMap(assignmentsIn);
    const patched = new Set(assignments.map(([field]) => field));
    return (field, layers) => patched.has(field) || isInvalid(field, layers, kubelet, config.kubernetesVersion);
}

/**
 * Validates the kubelet fields of the cluster and the pools, alone and combined. Conflicts that involve a flag are left to
 * `kubeletFlagCombinationRules`.
 */
export function kubeletRules(config: ClusterConfig): string[] {
    const version = config.kubernetesVersion;
    const [overridden, isUncertain] = [overriddenFields(config), uncertainKubeletFields(config)];
    const combined = (layers: readonly Fields[]): string[] =>
        combinationProblems(
            kubeletCombinations,
            layers,
            version,
            (field) => overridden.has(field) || isUncertain(field, layers),
        );
    const shared = combined([config.kubelet]);
    return [
        ...kubeletFieldRules(config),
        ...shared.map((problem) => `kubelet: ${problem}`),
        ...Object.entries(config.workerPools).flatMap(([pool, settings]) =>
            [
                ...fieldProblems(settings.kubelet, kubelet, version),
                ...combined([config.kubelet, settings.autoscaling ? autoscalingKubelet : {}, settings.kubelet])
                    .filter((problem) => !shared.includes(problem))
                    .map((problem) => (settings.autoscaling ? withAutoscalingDefaults(problem) : problem)),
            ].map((problem) => `workerPools: ${pool}: kubelet: ${problem}`),
        ),
    ];
}

/**
 * Appends the kubelet defaults of autoscaling pools to an error message that names one of those fields. The user cannot
 * see these defaults in the stack config.
 */
function withAutoscalingDefaults(problem: string): string {
    const defaults = Object.entries(autoscalingKubelet);
    return defaults.some(([field]) => problem.includes(field))
        ? `${problem} (autoscaling pools default to ${defaults.map((entry) => entry.join(": ")).join(" and ")}; ` +
              'to disable graceful node shutdown, set both to "0s" in the pool)'
        : problem;
}

/**
 * Validates kube-proxy settings: each field must exist, have the right type, and not be managed by this program or
 * kubeadm.
 */
export function kubeProxyRules(config: ClusterConfig): string[] {
    const { kubeProxy: fields, kubernetesVersion: version, kubeProxyMode: mode } = config;
    const combinations = mode === "none" ? [] : kubeProxyCombinations(mode === "auto" ? "nftables" : mode);
    return [
        ...[
            ...fieldProblems(fields, kubeProxy, version),
            ...combinationProblems(combinations, [fields], version, (field) =>
                isInvalid(field, [fields], kubeProxy, version),
            ),
        ].map((problem) => `kubeProxy: ${problem}`),
        ...(config.kubeProxyMode === "none" && config.cni === "flannel"
            ? [
                  `kubeProxyMode: none requires a pod network that implements Services, and ${config.cni} does not; ` +
                      'remove kubeProxyMode, or set "cni: cilium", or set "cni: none" and install such a network',
              ]
            : []),
    ];
}

/**
 * Reports unknown fields, which Kubernetes would ignore, and values of the wrong type, which would stop the component
 * from starting.
 */
function fieldProblems(fields: Fields, component: Component, version: string, above = ""): string[] {
    const kinds = tableOf(component.table, version);
    return Object.entries(fields).flatMap(([name, value]) => {
        const field = `${above}${name}`;
        const kind = kinds.get(field);
        if (kind !== undefined) {
            const own = component.own[field];
            const problem =
                own === undefined ? (typeProblem(kind, value) ?? component.checks[field]?.(value, version)) : ` ${own}`;
            return problem === undefined ? [] : [`${field}${problem}`];
        }
        const inner = fieldsBelow(kinds, `${field}.`);
        if (inner.length === 0) {
            const unknown = ` is not a field of the ${component.kind}; ${hint(name, fieldsBelow(kinds, above), above)}`;
            return [`${field}${otherVersionProblem(component.table, field, version) ?? unknown}`];
        }
        return isMap(value)
            ? fieldProblems(value, component, version, `${field}.`)
            : [`${field}: ${JSON.stringify(value)} is not a map; its fields are ${inner.join(", ")}`];
    });
}

/** Whether a top-level field has an invalid value, in either the cluster's or the pool's settings. */
function isInvalid(field: string, layers: readonly Fields[], component: Component, version: string): boolean {
    return layers.some(
        ({ [field]: value }) => value !== undefined && fieldProblems({ [field]: value }, component, version).length > 0,
    );
}

function hint(name: string, known: readonly string[], above: string): string {
    const like = nearest(name, known);
    if (like !== undefined) {
        return `did you mean ${above}${like}?`;
    }
    return above === ""
        ? "see the Kubernetes configuration reference"
        : `${above.slice(0, -1)} has ${known.join(", ")}`;
}

/** The names of the direct child fields of `above`, which is a path prefix such as "authentication.webhook.". */
function fieldsBelow(known: ReadonlyMap<string, unknown>, above: string): string[] {
    const names = [...known.keys()].filter((field) => field.startsWith(above));
    return [...new Set(names.map((field) => field.slice(above.length).split(".")[0] ?? ""))];
}
