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
 * A kubeadm patch that points the controller manager's --cluster-signing-cert-file at ca-signer.crt, which holds only
 * the issuing CA's certificate. The flag accepts just one certificate, and during a key rotation ca.crt holds two.
 *
 * Do not move the flag to the shared ClusterConfiguration: a joining control plane could then get the flag without
 * ca-signer.crt. This patch is safe, because each node receives the patch and the certificate together.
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
        // The etcd CA's key gives access to all data in etcd. With external etcd it stays in the Pulumi state, and
        // no control plane gets it.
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
