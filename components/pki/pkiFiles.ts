import type * as pulumi from "@pulumi/pulumi";
import { authorities, type AuthorityName } from "./certificates";
import type { CertificateAndKey, KeyPair } from "./generation";

/** A file to write on a machine, with its mode in octal. */
export interface PkiFile {
    readonly content: string;
    readonly mode: "0600" | "0644";
}

type Pair = pulumi.Unwrap<CertificateAndKey>;

export interface PkiTexts {
    readonly cas: Readonly<Record<AuthorityName, Pair & { readonly bundlePem: string }>>;
    readonly serviceAccountKey: pulumi.Unwrap<KeyPair>;
    readonly etcdClient: Pair | undefined;
}

const signerFile = "ca-signer.crt";

/**
 * A kubeadm patch that gives the controller manager a file with only the signing CA's certificate. During a key
 * rotation ca.crt holds two certificates, but --cluster-signing-cert-file accepts only one.
 *
 * Do not set the flag in the cluster-wide ClusterConfiguration: it could then reach a joining control plane before the
 * file does. A patch is copied to each node together with the file.
 */
export const signerPatch: Readonly<Record<string, string>> = {
    "kube-controller-manager~signer+json.json": JSON.stringify([
        {
            op: "add",
            path: "/spec/containers/0/command/-",
            value: `--cluster-signing-cert-file=/etc/kubernetes/pki/${signerFile}`,
        },
    ]),
};

/** The files that a control plane needs before kubeadm runs, keyed by path relative to /etc/kubernetes/pki. */
export function controlPlaneFiles({ cas, serviceAccountKey, etcdClient }: PkiTexts): Record<string, PkiFile> {
    const ofCa = (name: AuthorityName): Record<string, PkiFile> =>
        certificateFiles(authorities[name].file, { certPem: cas[name].bundlePem, keyPem: cas[name].keyPem });
    const { certPem, bundlePem } = cas.kubernetes;
    return {
        ...ofCa("kubernetes"),
        ...(certPem === bundlePem ? {} : { [signerFile]: { content: certPem, mode: "0644" } }),
        ...ofCa("front-proxy"),
        // If etcd is external, do not give the control planes the etcd CA's private key, because that key grants access
        // to all data in etcd.
        ...(etcdClient === undefined
            ? ofCa("etcd")
            : {
                  [`${authorities.etcd.file}.crt`]: { content: cas.etcd.bundlePem, mode: "0644" },
                  ...certificateFiles("apiserver-etcd-client", etcdClient),
              }),
        "sa.pub": { content: serviceAccountKey.publicKeyPem, mode: "0644" },
        "sa.key": { content: serviceAccountKey.privateKeyPem, mode: "0600" },
    };
}

function certificateFiles(file: string, { certPem, keyPem }: Pair): Record<string, PkiFile> {
    return {
        [`${file}.crt`]: { content: certPem, mode: "0644" },
        [`${file}.key`]: { content: keyPem, mode: "0600" },
    };
}
