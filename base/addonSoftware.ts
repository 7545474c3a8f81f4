/* Pins the manifests and images of the optional addons. offline/build-addon.sh copies them to an offline mirror. */

/** A file that is downloaded from `https://<path>`, or from `<mirror>/<path>`. */
export interface PinnedFile {
    readonly path: string;
    readonly sha256: string;
}

export interface AddonSoftware {
    readonly files: readonly PinnedFile[];
    readonly images: readonly string[];
}

export const gatewayApiVersion = "1.5.1";
const localPathVersion = "0.0.37";
const metallbVersion = "0.16.2";
export const helmVersion = "4.2.0";
export const traefikVersion = "3.7.13";

export const traefikImage = `docker.io/library/traefik:v${traefikVersion}`;
/** The helper image that local-path-provisioner uses to create and delete volume folders. */
export const busyboxImage = "docker.io/library/busybox:1.37.0";

const github = "raw.githubusercontent.com";

const gatewayApiChecksums = {
    backendtlspolicies: "9b8818172153d72f9c84032db0be0a4a657277d13f5bbc22226ad9481ff57971",
    gatewayclasses: "234ad4b2757ee1b3596a4187bb98df071c5bbdd9e1806f692f2dbf8387e6bef4",
    gateways: "7416e8300eb4d8c0a71a23445609075bbacbe8bc80104584b019cfe1ebe77c31",
    grpcroutes: "979f4125d44d3df24659ba00d1d04ff8e76c45423193e8aae82dd5810d7827df",
    httproutes: "682203b109baecb18d38073a578f7bc2c17d22fe9b0c27bf030850abe014c370",
    listenersets: "9221468d19fdfbb0026113b1ef64abac64f27607975aff2410361b8b38f0e0bb",
    referencegrants: "a8902c486eed0b7339f5bb8a476ccaba0918eb038048402bdc01cbb69b0fbb51",
    tlsroutes: "818e4827c469a40e2527a2851591e656782c50fea8dd44812c900d219da09345",
    vap_safeupgrades: "981a4da92706cb567c051e006ff229429947f054b90cd0719c297abe14f958a1",
};

const helmChecksums = {
    amd64: "97dbeb971be4ac4b27e3839976d9564c0fb35c6f3b1da89dd1e292d236af4096",
    arm64: "1f8de130dfbd04de64978e7b852a7a547be1404956a366608276d2520b678670",
};

/** The manifests and images of each built-in addon. */
export const addonSoftware = {
    "gateway-api": {
        files: Object.entries(gatewayApiChecksums).map(([name, sha256]) => ({
            path: `${github}/kubernetes-sigs/gateway-api/v${gatewayApiVersion}/config/crd/standard/gateway.networking.k8s.io_${name}.yaml`,
            sha256,
        })),
        images: [],
    },
    "local-path": {
        files: [
            {
                path: `${github}/rancher/local-path-provisioner/v${localPathVersion}/deploy/local-path-storage.yaml`,
                sha256: "9781b39c24f3f651bd6d6e41b561e04e4904bbdb6d4f8c7a6009df3a702dcd65",
            },
        ],
        images: [`docker.io/rancher/local-path-provisioner:v${localPathVersion}`, busyboxImage],
    },
    metallb: {
        files: [
            {
                path: `${github}/metallb/metallb/v${metallbVersion}/config/manifests/metallb-native.yaml`,
                sha256: "e5f7c268f114c446dc60aaad71b7cabf861f637743e033e354d7d48592807c6d",
            },
        ],
        images: ["controller", "speaker"].map((name) => `quay.io/metallb/${name}:v${metallbVersion}`),
    },
    traefik: { files: [], images: [traefikImage] },
} as const satisfies Readonly<Record<string, AddonSoftware>>;

export type BuiltInAddon = keyof typeof addonSoftware;

/** The Helm downloads for the shell scripts, one line per architecture. See `downloadLines` for the format. */
export const helmDownloads: readonly string[] = Object.entries(helmChecksums).map(
    ([architecture, sha256]) =>
        `helm ${architecture} get.helm.sh/helm-v${helmVersion}-linux-${architecture}.tar.gz ${sha256} -`,
);

/**
 * Formats charts or manifests as download entries for the shell scripts (see `downloadLines` for the format). The
 * entries are named addon-0, addon-1 and so on.
 */
export function fileDownloads(files: readonly PinnedFile[]): string[] {
    return files.flatMap(({ path, sha256 }, index) =>
        ["amd64", "arm64"].map((architecture) => `addon-${index} ${architecture} ${path} ${sha256} -`),
    );
}
