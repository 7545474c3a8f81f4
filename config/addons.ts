import {
    type AddonSoftware,
    addonSoftware,
    type BuiltInAddon,
    fileDownloads,
    helmDownloads,
    traefikImage,
} from "../base/addonSoftware";
import { overrideDownloads, overrideImages } from "../base/overrides";
import type { ClusterConfig } from "./clusterConfig";
import { autoscalingPools, poolsOf } from "./pools";
import type { AddonEntry } from "./values/addonEntries";
import { traefik, type TraefikSettings } from "./values/traefik";

/** The config keys that determine which images and files the optional addons need. */
export const addonKeys = [
    "gatewayApi",
    "storage",
    "loadBalancerAddresses",
    "ingress",
    "traefik",
    "manifests",
    "charts",
    "software",
] as const;

export type AddonConfig = Pick<ClusterConfig, (typeof addonKeys)[number]>;

/** The built-in addons that are turned on. */
export function builtInAddons({
    gatewayApi,
    storage,
    loadBalancerAddresses = [],
    ingress,
}: AddonConfig): BuiltInAddon[] {
    const choices = [
        ["gateway-api", gatewayApi === true],
        ["local-path", storage === "local-path"],
        ["metallb", loadBalancerAddresses.length > 0],
        ["traefik", ingress === "traefik"],
    ] as const;
    return choices.flatMap(([name, isOn]) => (isOn ? [name] : []));
}

/** The Traefik settings with defaults applied; undefined unless `ingress` is `traefik`. */
export function traefikOf(config: AddonConfig): TraefikSettings | undefined {
    return config.ingress === "traefik" ? (config.traefik ?? traefik({})) : undefined;
}

export function traefikImageOf(config: AddonConfig): string {
    return config.traefik?.image ?? overrideImages(traefikImage, config.software);
}

/**
 * The user's manifests and charts in installation order. By default, manifests come before charts. An entry with
 * `after: [x]` is delayed until x is installed. Entries blocked by a dependency cycle are omitted.
 */
export function orderedEntries({ manifests = [], charts = [] }: AddonConfig): AddonEntry[] {
    const order = (waiting: readonly AddonEntry[]): AddonEntry[] => {
        const next = waiting.find(({ after }) => !waiting.some(({ name }) => after.includes(name)));
        return next === undefined ? [] : [next, ...order(waiting.filter((each) => each !== next))];
    };
    return order([...manifests, ...charts]);
}

/** The files to download for the optional addons, one line each. See `downloadLines` for the format. */
export function addonDownloads(config: AddonConfig): string[] {
    const files = softwareOf(config).flatMap((each) => each.files);
    return [
        ...((config.charts ?? []).length > 0 ? overrideDownloads(helmDownloads, config.software) : []),
        ...fileDownloads(files),
    ];
}

/** The images of the built-in addons, and those listed in the user's `charts` and `manifests`. */
export function addonImages(config: AddonConfig): string[] {
    return [...new Set(softwareOf(config).flatMap(({ images }) => images))];
}

function softwareOf(config: AddonConfig): AddonSoftware[] {
    const overridden = ({ files, images }: AddonSoftware): AddonSoftware => ({
        files,
        images: images.map((image) => overrideImages(image, config.software)),
    });
    return [
        ...builtInAddons(config).map((name) =>
            name === "traefik" ? { files: [], images: [traefikImageOf(config)] } : overridden(addonSoftware[name]),
        ),
        ...orderedEntries(config).map(({ source, images }) => ({
            files: "download" in source ? [source.download] : [],
            images,
        })),
    ];
}

/** Whether a pod without tolerations can run on a node with these taints. */
export function acceptsPods(taints: readonly string[]): boolean {
    return taints.every((taint) => taint.endsWith(":PreferNoSchedule"));
}

/** The machines that can run Traefik, by name. */
export function ingressNodes(config: ClusterConfig): string[] {
    return poolsOf(config).flatMap(({ nodes, taints }) =>
        nodes.filter((name) => acceptsPods([...taints, ...(config.nodes[name]?.taints ?? [])])),
    );
}

/** The number of nodes that can run a Traefik pod. Autoscaling pools count at their minimum size. */
export function ingressCapacity(config: ClusterConfig): number {
    const pools = autoscalingPools(config).filter(({ taints }) => acceptsPods(taints));
    return pools.reduce((sum, { min }) => sum + min, ingressNodes(config).length);
}
