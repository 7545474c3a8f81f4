import { X509Certificate, createHash, createPublicKey } from "node:crypto";
import { isIP } from "node:net";
import type * as pulumi from "@pulumi/pulumi";
import type * as tls from "@pulumi/tls";
import type { KeyAlgorithm } from "./versions";

/** A certificate authority. `file` is its path below /etc/kubernetes/pki, without `.crt` or `.key`. */
export interface Authority {
    readonly commonName: string;
    readonly file: string;
    /** The field under `pki` in the stack configuration where a user can supply this CA. */
    readonly field: string;
}

/** The CAs that kubeadm expects on a control plane. kubeadm signs all its certificates with them. */
export const authorities = {
    kubernetes: { commonName: "kubernetes", file: "ca", field: "ca" },
    "front-proxy": { commonName: "front-proxy-ca", file: "front-proxy-ca", field: "frontProxyCa" },
    etcd: { commonName: "etcd-ca", file: "etcd/ca", field: "etcdCa" },
} as const satisfies Record<string, Authority>;

/** Selects one of the cluster's three CAs, as in `pki.ca("etcd")`. */
export type AuthorityName = keyof typeof authorities;

export function keyTypeOf(name: KeyAlgorithm): tls.PrivateKeyArgs {
    const [algorithm = "", size = ""] = name.split("-");
    return algorithm === "RSA" ? { algorithm, rsaBits: Number(size) } : { algorithm, ecdsaCurve: size };
}

export function publicKeyOf(privateKeyPem: string): string {
    return createPublicKey(privateKeyPem).export({ type: "spki", format: "pem" }).toString();
}

const day = 24;

/** The validity of a CA: ten years, as in kubeadm. */
export const authorityValidityHours = 3650 * day;

/** A certificate signed by one of the cluster's CAs. */
export interface Leaf {
    readonly commonName: pulumi.Input<string>;
    readonly organization?: string;
    readonly dnsNames?: readonly pulumi.Input<string>[];
    /** Extra IP SANs, besides the machine's own address. */
    readonly ipAddresses?: readonly string[];
    /** The extended key usages: server authentication, client authentication, or both. */
    readonly uses: readonly ("server_auth" | "client_auth")[];
    readonly validityHours: number;
    /** How long before expiry `pulumi up` renews the certificate. */
    readonly earlyRenewalHours: number;
}

/** The validity of the leaf certificates that `pulumi up` renews: one year. */
export const leafValidityHours = 365 * day;

/**
 * The client certificate in the user's kubeconfig. Only a CA rotation revokes it. It is renewed only when the user runs
 * `pulumi up` with less than 30 days of validity left.
 */
export const adminCertificate: Leaf = {
    commonName: "kubernetes-admin",
    organization: "kubeadm:cluster-admins",
    uses: ["client_auth"],
    validityHours: leafValidityHours,
    earlyRenewalHours: 30 * day,
};

/**
 * The client certificate with which pulumi-kubeadm's scripts call the API server or external etcd. It is valid for as
 * long as the CA: the script that removes a node uses the copy saved in the Pulumi state, which may be years old. The
 * long lifetime adds no risk, because the state also holds the CA's key.
 */
export const stepsCertificate: Leaf = {
    commonName: "pulumi-kubeadm",
    organization: "kubeadm:cluster-admins",
    uses: ["client_auth"],
    validityHours: authorityValidityHours,
    earlyRenewalHours: 0,
};

/**
 * The certificates for external etcd, which kubeadm does not issue: one for each member, and the API servers' client
 * certificate.
 */
export function etcdCertificates(renewBeforeDays: number) {
    const times = { validityHours: leafValidityHours, earlyRenewalHours: renewBeforeDays * day };
    const member = (name: string, sans: readonly string[] = []): Leaf => ({
        commonName: name,
        dnsNames: [name, "localhost", ...sans.filter((san) => isIP(san) === 0)],
        ipAddresses: sans.filter((san) => isIP(san) !== 0),
        uses: ["server_auth", "client_auth"],
        ...times,
    });
    const client: Leaf = { commonName: "kube-apiserver-etcd-client", uses: ["client_auth"], ...times };
    return { member, client };
}

/**
 * The serving certificate of a kubelet, valid for the node's name. The function `issue` in pki.ts adds the node's IP
 * address.
 */
export function kubeletCertificate(node: pulumi.Output<string>, renewBeforeDays: number): Leaf {
    return {
        commonName: node,
        dnsNames: [node],
        uses: ["server_auth"],
        validityHours: leafValidityHours,
        earlyRenewalHours: renewBeforeDays * day,
    };
}

/** kubeadm's hash of a CA certificate: SHA-256 of its public key, so it stays the same when the CA is renewed. */
export function caCertHash(pem: string): string {
    const publicKey = new X509Certificate(pem).publicKey.export({ type: "spki", format: "der" });
    return `sha256:${createHash("sha256").update(publicKey).digest("hex")}`;
}
