import { X509Certificate } from "node:crypto";
import { fingerprint } from "../pki/fingerprints";
import { protobufFields, revisionsIn } from "./bbolt";

type Data = Readonly<Record<string, string>>;

/** What a snapshot says about the cluster that it was taken of. */
export interface SnapshotContent {
    /** False if the snapshot is of an etcd that no Kubernetes cluster has used. */
    readonly isKubernetes: boolean;
    /** The name in kubeadm's ClusterConfiguration. */
    readonly clusterName: string | undefined;
    /** The fingerprints of the keys of the cluster's CAs. Empty if its ConfigMaps are encrypted. */
    readonly authorities: readonly string[];
    /** The data of the ConfigMap `pulumi-kubeadm-state`. */
    readonly record: Data | undefined;
    /** For each version of the encryption key that is in use, one Secret: its nonce, then its secretbox. */
    readonly sealedSecrets: ReadonlyMap<number, Buffer>;
}

/** Reads a snapshot whose checksums are valid. Keys are matched without their prefix, which a flag can change. */
export function readSnapshotContent(file: string): SnapshotContent {
    const configMaps = new Map<string, Buffer | undefined>();
    const secrets = new Map<string, number | undefined>();
    const samples = new Map<number, Buffer>();
    for (const [key, value] of revisionsIn(file)) {
        const [, configMap] = /\/configmaps\/kube-system\/([^/]+)$/.exec(key) ?? [];
        if (configMap !== undefined) {
            configMaps.set(configMap, value);
        } else if (key.includes("/secrets/")) {
            const [prefix, version] =
                /^k8s:enc:secretbox:v1:key(\d+):/.exec(value?.toString("latin1", 0, 40) ?? "") ?? [];
            secrets.set(key, prefix === undefined ? undefined : Number(version));
            if (prefix !== undefined && value !== undefined) {
                samples.set(Number(version), value.subarray(prefix.length));
            }
        }
    }
    const versions = new Set(secrets.values());
    const bundle = dataOf(configMaps.get("kube-root-ca.crt"))?.["ca.crt"] ?? "";
    const configuration = dataOf(configMaps.get("kubeadm-config"))?.["ClusterConfiguration"] ?? "";
    return {
        isKubernetes: configMaps.size > 0,
        clusterName: /^clusterName: "?([^"\s]+)/m.exec(configuration)?.[1],
        authorities: (bundle.match(/-+BEGIN CERTIFICATE-+[^-]+-+END CERTIFICATE-+/g) ?? []).map((pem) =>
            fingerprint(new X509Certificate(pem).publicKey.export({ type: "spki", format: "pem" }).toString()),
        ),
        record: dataOf(configMaps.get("pulumi-kubeadm-state")),
        sealedSecrets: new Map([...samples].filter(([version]) => versions.has(version))),
    };
}

/** The `data` of a stored ConfigMap; undefined unless it is in the API server's default encoding, and not encrypted. */
function dataOf(stored: Buffer | undefined): Data | undefined {
    const magic = "k8s\0";
    if (stored?.toString("latin1", 0, magic.length) !== magic) {
        return undefined;
    }
    // Field 2 of the envelope is the object, and field 2 of a ConfigMap has the entries of `data`.
    const entries = protobufFields(stored.subarray(magic.length), 2).flatMap((object) => protobufFields(object, 2));
    return Object.fromEntries(
        entries.map((entry) => [protobufFields(entry, 1).join(), protobufFields(entry, 2).join()]),
    );
}
