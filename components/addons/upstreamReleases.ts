/* The built-in addons that use their upstream manifests. */
import { addonSoftware, busyboxImage } from "../../base/addonSoftware";
import { yamlDocument } from "../../base/yamlDocument";
import { crdKind } from "./releases/objects";
import { builtIn, type ManifestRelease, type Override } from "./releases/release";

const podSpec = ["spec", "template", "spec"];

export const storageClass = "local-path";

/** Gateway API's standard channel CRDs. Skipped if another installer, such as a controller's chart, provides them. */
export const gatewayApiRelease: ManifestRelease = {
    ...builtIn,
    kind: "manifests",
    name: "gateway-api",
    downloads: addonSoftware["gateway-api"].files,
    objects: [],
    yieldsToOthers: true,
};

const helperPod = {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: "helper-pod" },
    spec: {
        priorityClassName: "system-node-critical",
        tolerations: [{ operator: "Exists" }],
        containers: [{ name: "helper-pod", image: busyboxImage, imagePullPolicy: "IfNotPresent" }],
    },
};
const volumeFolders = {
    nodePathMap: [{ node: "DEFAULT_PATH_FOR_NON_LISTED_NODES", paths: ["/var/lib/local-path-provisioner"] }],
};

export const localPathRelease: ManifestRelease = {
    ...builtIn,
    kind: "manifests",
    name: "local-path",
    downloads: addonSoftware["local-path"].files,
    objects: [],
    defaultClass: { kind: "StorageClass", name: storageClass },
    overrides: [
        // Use `local` volumes: on a replaced machine they fail to mount, whereas hostPath volumes silently start empty.
        set("StorageClass", storageClass, ["metadata", "annotations", "defaultVolumeType"], "local"),
        // local-path-provisioner starts pods with hostPath mounts, which need the privileged Pod Security level.
        set(
            "Namespace",
            "local-path-storage",
            ["metadata", "labels", "pod-security.kubernetes.io/enforce"],
            "privileged",
        ),
        set("ConfigMap", "local-path-config", ["data", "helperPod.yaml"], yamlDocument(helperPod)),
        set("ConfigMap", "local-path-config", ["data", "config.json"], JSON.stringify(volumeFolders)),
    ],
};

/** MetalLB in layer 2 mode. Control plane nodes announce addresses only if `usesControlPlanes` is true. */
export function metallbRelease(addresses: readonly string[], usesControlPlanes: boolean): ManifestRelease {
    const [apiVersion, metadata] = ["metallb.io/v1beta1", { name: "pulumi-kubeadm", namespace: "metallb-system" }];
    const speakerArgs = ["--port=9120", "--log-level=info", "--ignore-exclude-lb"];
    return {
        ...builtIn,
        kind: "manifests",
        name: "metallb",
        downloads: addonSoftware.metallb.files,
        objects: [
            { apiVersion, kind: "IPAddressPool", metadata, spec: { addresses, avoidBuggyIPs: true } },
            { apiVersion, kind: "L2Advertisement", metadata, spec: { ipAddressPools: [metadata.name] } },
        ],
        // Never delete the IPAddressPool: MetalLB would unassign the Services' addresses, and later assign different
        // ones.
        retainedKinds: ["IPAddressPool"],
        overrides: [
            // Omit the placeholder caBundle. MetalLB overwrites it, which would be reported as drift.
            set(
                crdKind,
                "bgppeers.metallb.io",
                ["spec", "conversion", "webhook", "clientConfig", "caBundle"],
                undefined,
            ),
            ...(usesControlPlanes
                ? [set("DaemonSet", "speaker", [...podSpec, "containers", 0, "args"], speakerArgs)]
                : []),
        ],
    };
}

function set(kind: string, name: string, path: Override["path"], value: unknown): Override {
    return { kind, name, path, value };
}
