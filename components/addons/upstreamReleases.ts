/* The built-in addons that use their upstream manifests. */
import { addonSoftware, busyboxImage } from "../../base/addonSoftware";
import { overrideImages, type Overrides } from "../../base/overrides";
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

export function localPathRelease(software?: Overrides): ManifestRelease {
    return {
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
            set(
                "ConfigMap",
                "local-path-config",
                ["data", "helperPod.yaml"],
                overrideImages(yamlDocument(helperPod), software),
            ),
            set("ConfigMap", "local-path-config", ["data", "config.json"], JSON.stringify(volumeFolders)),
            ...setImage("Deployment", "local-path-provisioner", addonSoftware["local-path"].images, software),
        ],
    };
}

/** MetalLB in layer 2 mode. Control plane nodes announce addresses only if `usesControlPlanes` is true. */
export function metallbRelease(
    addresses: readonly string[],
    usesControlPlanes: boolean,
    software?: Overrides,
): ManifestRelease {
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
            ...setImage("Deployment", "controller", addonSoftware.metallb.images, software),
            ...setImage("DaemonSet", "speaker", addonSoftware.metallb.images, software),
        ],
    };
}

/** Sets the image of a workload, if that is overridden. Of the addon's `images`, it has the one with its own name. */
function setImage(kind: string, name: string, images: readonly string[], software: Overrides | undefined): Override[] {
    const usual = images.find((each) => each.includes(`/${name}:`)) ?? "";
    const image = overrideImages(usual, software);
    return image === usual ? [] : [set(kind, name, [...podSpec, "containers", 0, "image"], image)];
}

function set(kind: string, name: string, path: Override["path"], value: unknown): Override {
    return { kind, name, path, value };
}
