import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import * as tls from "@pulumi/tls";
import type { Authority, AuthorityName, Leaf } from "./certificates";
import {
    adminCertificate,
    authorities,
    authorityValidityHours,
    caCertHash,
    etcdCertificates,
    keyType,
    stepsCertificate,
} from "./certificates";
import { type Fingerprints, verifiedFingerprint } from "./fingerprints";

/** A certificate and its key, both PEM; the key is secret. */
export interface CertificateAndKey {
    readonly certPem: pulumi.Output<string>;
    readonly keyPem: pulumi.Output<string>;
}

/** A public and a private key, both PEM; the private key is secret. */
export interface KeyPair {
    readonly publicKeyPem: pulumi.Output<string>;
    readonly privateKeyPem: pulumi.Output<string>;
}

/** A file to write on a machine, with its mode in octal. */
export interface PkiFile {
    readonly content: string;
    readonly mode: "0600" | "0644";
}

export interface PkiArgs {
    readonly etcd: "stacked" | "external";
    /** How many days before expiry the certificates for external etcd are renewed. */
    readonly renewBeforeDays: number;
    /** Fingerprints of the running cluster's CA keys, service account key and encryption seed. @default none */
    readonly expected?: Fingerprints | undefined;
    /**
     * Whether Pulumi refuses to delete or replace the CA keys, service account key and encryption seed. @default false
     */
    readonly protect?: boolean;
}

/** The cluster's PKI: its CAs, its service account key, and the client certificates for administrators. */
export class Pki extends pulumi.ComponentResource {
    /** The key that signs service account tokens. */
    readonly serviceAccountKey: KeyPair;
    /** The client certificate in the user's kubeconfig. */
    readonly admin: CertificateAndKey;
    /** Hash of the `kubernetes` CA's public key, with which a joining node verifies the cluster. */
    readonly caCertHash: pulumi.Output<string>;
    /** The files that a control plane needs before kubeadm runs, by path below /etc/kubernetes/pki. Secret. */
    readonly controlPlaneFiles: pulumi.Output<Record<string, PkiFile>>;
    /** The client certificate with which this program's scripts call the API server. */
    readonly steps: CertificateAndKey;
    /** The client certificate with which the API servers call external etcd. */
    readonly etcdClient?: CertificateAndKey;
    /** The client certificate with which this program's scripts call external etcd. */
    readonly etcdSteps?: CertificateAndKey;
    /** The seed from which the encryption keys are derived. Secret; it is never copied to a machine. */
    readonly encryptionSeed: pulumi.Output<string>;
    readonly fingerprints: pulumi.Output<Fingerprints>;

    private readonly authorities: Record<AuthorityName, CertificateAndKey>;

    constructor(
        name: string,
        { etcd, renewBeforeDays, expected = {}, protect = false }: PkiArgs,
        opts?: pulumi.ComponentResourceOptions,
    ) {
        super("kubeadm:index:Pki", name, {}, opts);

        const permanent = { parent: this, ...(protect ? { protect } : {}) };
        const fingerprints: Record<string, pulumi.Output<string>> = {};
        // Yields a secret only after checking that its key is unchanged, so that a regenerated key never reaches a
        // machine.
        const verified = (key: string, covered: pulumi.Output<string>, secret = covered): pulumi.Output<string> => {
            fingerprints[key] = verifiedFingerprint(key, covered, expected[key]);
            return pulumi.all([secret, fingerprints[key]]).apply(([text]) => text);
        };
        const permanentKey = (key: string): KeyPair => {
            const { publicKeyPem, privateKeyPem } = createKey(`${name}-${key}`, permanent);
            return { publicKeyPem, privateKeyPem: verified(`${key}-key`, publicKeyPem, privateKeyPem) };
        };
        const made = Object.entries(authorities).map(([ca, authority]) => [
            ca,
            createAuthority(`${name}-${ca}`, authority, permanentKey(ca), this),
        ]);
        // The cast is safe because there is one entry for each name in `authorities`.
        this.authorities = Object.fromEntries(made) as Record<AuthorityName, CertificateAndKey>;
        this.serviceAccountKey = permanentKey("service-account");
        this.admin = issue(`${name}-admin`, this.ca("kubernetes"), adminCertificate, this);
        this.steps = issue(`${name}-steps`, this.ca("kubernetes"), stepsCertificate, this);
        if (etcd === "external") {
            const { client } = etcdCertificates(renewBeforeDays);
            this.etcdClient = issue(`${name}-etcd-client`, this.ca("etcd"), client, this);
            this.etcdSteps = issue(`${name}-etcd-steps`, this.ca("etcd"), stepsCertificate, this);
        }
        // Always create the seed of the encryption keys, even if encryption is off, so that no config change can delete
        // it.
        const seed = new random.RandomPassword(`${name}-encryption-seed`, { length: 64, special: false }, permanent);
        this.encryptionSeed = verified("encryption-seed", seed.result);
        this.fingerprints = pulumi.output(fingerprints);
        this.caCertHash = this.ca("kubernetes").certPem.apply(caCertHash);
        this.controlPlaneFiles = controlPlaneFiles(this.authorities, this.serviceAccountKey, this.etcdClient);

        this.registerOutputs({ caCertHash: this.caCertHash });
    }

    /** One of the cluster's certificate authorities. */
    ca(name: AuthorityName): CertificateAndKey {
        return this.authorities[name];
    }
}

/** Creates a private key and a certificate signed by `ca`. If `address` is given, it and 127.0.0.1 become IP SANs. */
export function issue(
    name: string,
    ca: CertificateAndKey,
    { commonName, organization, dnsNames, ipAddresses = [], uses, validityHours, earlyRenewalHours }: Leaf,
    parent: pulumi.Resource,
    address?: pulumi.Output<string>,
): CertificateAndKey {
    const { privateKeyPem } = createKey(name, { parent });
    const request = new tls.CertRequest(
        `${name}-request`,
        {
            privateKeyPem,
            subject: { commonName, ...(organization === undefined ? {} : { organization }) },
            ...(dnsNames === undefined ? {} : { dnsNames: [...dnsNames] }),
            ...(address === undefined ? {} : { ipAddresses: [address, "127.0.0.1", ...ipAddresses] }),
        },
        { parent },
    );
    const certificate = new tls.LocallySignedCert(
        name,
        {
            certRequestPem: request.certRequestPem,
            caCertPem: ca.certPem,
            caPrivateKeyPem: ca.keyPem,
            allowedUses: ["digital_signature", ...uses],
            validityPeriodHours: validityHours,
            earlyRenewalHours,
        },
        { parent },
    );
    return { certPem: certificate.certPem, keyPem: privateKeyPem };
}

function createKey(name: string, opts: pulumi.CustomResourceOptions): KeyPair {
    const key = new tls.PrivateKey(`${name}-key`, keyType, opts);
    return { publicKeyPem: key.publicKeyPem, privateKeyPem: pulumi.secret(key.privateKeyPem) };
}

function createAuthority(
    name: string,
    authority: Authority,
    { privateKeyPem }: KeyPair,
    parent: Pki,
): CertificateAndKey {
    const certificate = new tls.SelfSignedCert(
        name,
        {
            privateKeyPem,
            subject: { commonName: authority.commonName },
            isCaCertificate: true,
            allowedUses: ["cert_signing", "crl_signing", "digital_signature"],
            setSubjectKeyId: true,
            validityPeriodHours: authorityValidityHours,
        },
        { parent },
    );
    return { certPem: certificate.certPem, keyPem: privateKeyPem };
}

function controlPlaneFiles(
    made: Record<AuthorityName, CertificateAndKey>,
    { publicKeyPem, privateKeyPem }: KeyPair,
    etcdClient: CertificateAndKey | undefined,
): pulumi.Output<Record<string, PkiFile>> {
    return pulumi
        .all([made, publicKeyPem, privateKeyPem, etcdClient])
        .apply(([cas, saPublic, saPrivate, client]): Record<string, PkiFile> => ({
            ...certificateFiles(authorities.kubernetes.file, cas.kubernetes),
            ...certificateFiles(authorities["front-proxy"].file, cas["front-proxy"]),
            // The etcd CA's key gives access to all data in etcd. With external etcd it stays in the Pulumi state, and
            // no control plane gets it.
            ...(client === undefined
                ? certificateFiles(authorities.etcd.file, cas.etcd)
                : {
                      [`${authorities.etcd.file}.crt`]: { content: cas.etcd.certPem, mode: "0644" },
                      ...certificateFiles("apiserver-etcd-client", client),
                  }),
            "sa.pub": { content: saPublic, mode: "0644" },
            "sa.key": { content: saPrivate, mode: "0600" },
        }));
}

function certificateFiles(
    file: string,
    { certPem, keyPem }: pulumi.Unwrap<CertificateAndKey>,
): Record<string, PkiFile> {
    return {
        [`${file}.crt`]: { content: certPem, mode: "0644" },
        [`${file}.key`]: { content: keyPem, mode: "0600" },
    };
}
