import * as pulumi from "@pulumi/pulumi";
import * as tls from "@pulumi/tls";
import type { AuthorityName, Leaf } from "./certificates";
import { adminCertificate, caCertHash, etcdCertificates, keyTypeOf, stepsCertificate } from "./certificates";
import { allEncryptionKeys, snapshotKey } from "./encryptionKeys";
import type { Fingerprints } from "./fingerprints";
import { type CertificateAndKey, Generation, type KeyPair } from "./generation";
import { controlPlaneFiles, type PkiFile } from "./pkiFiles";
import {
    type CountedRotation,
    defaultSource,
    finishedVersion,
    type KeyAlgorithm,
    type KeyPlan,
    neverRotated,
    type RotationRecord,
    signingVersion,
    trustedVersions,
    versioned,
} from "./versions";

export type { CertificateAndKey, PkiFile };

/** A CA that currently issues certificates. During a key rotation, a second CA is trusted but issues none. */
export interface Signer extends CertificateAndKey {
    /** The trust bundle: normally just this CA's certificate; during a key rotation, the old and the new one. */
    readonly bundlePem: pulumi.Output<string>;
    readonly version: number;
}

export interface PkiArgs {
    readonly etcd: "stacked" | "external";
    /** How many days before expiry the certificates for external etcd are renewed. */
    readonly renewBeforeDays: number;
    /** Fingerprints of the running cluster's keys. `pulumi up` fails if a key no longer matches. @default none */
    readonly expected?: Fingerprints | undefined;
    /**
     * Whether Pulumi refuses to delete or replace the CA keys, service account key and encryption seed. @default false
     */
    readonly protect?: boolean;
    /**
     * The sets of cluster keys to declare (old and new during a key rotation), and the progress of the rotation.
     * @default one generated set of keys
     */
    readonly plan?: KeyPlan | undefined;
    /** The version of the newest encryption key for Secrets; 0 means no encryption. @default 0 */
    readonly encryptionKeyVersion?: number | undefined;
}

/** The cluster's PKI: its CAs, its service account key, and the client certificates for administrators. */
export class Pki extends pulumi.ComponentResource {
    /** The private key that signs service account tokens, and all public keys that verify them. */
    readonly serviceAccountKey: KeyPair;
    /** The client certificate in the user's kubeconfig. */
    readonly admin: CertificateAndKey;
    /** The hash of the cluster CA's public key. A joining node uses it to verify the cluster's identity. */
    readonly caCertHash: pulumi.Output<string>;
    /**
     * The files that a control plane needs before kubeadm runs, keyed by path relative to /etc/kubernetes/pki. The
     * output is a Pulumi secret.
     */
    readonly controlPlaneFiles: pulumi.Output<Record<string, PkiFile>>;
    /** The client certificate with which this program's scripts call the API server. */
    readonly steps: CertificateAndKey;
    /** The client certificate with which the API servers call external etcd. */
    readonly etcdClient?: CertificateAndKey;
    /** The client certificate with which this program's scripts call external etcd. */
    readonly etcdSteps?: CertificateAndKey;
    /**
     * The seed from which the encryption keys for Secrets and etcd snapshots are derived. It is a Pulumi secret and is
     * never copied to a machine.
     */
    readonly encryptionSeed: pulumi.Output<string>;
    /** The keys that encrypt Kubernetes Secrets, oldest first. The output is a Pulumi secret. */
    readonly encryptionKeys: pulumi.Output<string[]>;
    /**
     * The random secret from which each worker's bootstrap token and kubelet serving key are derived. It changes when
     * the cluster starts signing with new CAs.
     */
    readonly workerSeed: pulumi.Output<string>;
    readonly fingerprints: pulumi.Output<Fingerprints>;
    /** The algorithm of the keys that kubeadm generates. */
    readonly algorithm: KeyAlgorithm;
    /** The current phase of the key rotation; undefined if none was ever started. */
    readonly rotation: CountedRotation | undefined;

    private readonly authorities: Record<AuthorityName, Signer>;

    constructor(name: string, args: PkiArgs, opts?: pulumi.ComponentResourceOptions) {
        super("kubeadm:index:Pki", name, {}, opts);
        const record = args.plan?.record;
        const { trusted, signing, finished } = declareGenerations(name, args, this);
        const { keys, recorded } = declareHistory(`${name}-rotation`, args, finished, this);
        const bundle = (pem: (generation: Generation) => pulumi.Output<string>): pulumi.Output<string> =>
            record === undefined ? pem(signing) : recorded(pulumi.concat(...trusted.map(pem)));
        const signer = (ca: AuthorityName): Signer => ({
            ...signing.authorities[ca],
            bundlePem: bundle(({ authorities }) => authorities[ca].certPem),
            version: signing.args.version,
        });

        this.rotation = record?.to;
        this.algorithm = signing.args.source.algorithm;
        this.authorities = {
            kubernetes: signer("kubernetes"),
            "front-proxy": signer("front-proxy"),
            etcd: signer("etcd"),
        };
        this.serviceAccountKey = {
            publicKeyPem: bundle(({ serviceAccountKey }) => serviceAccountKey.publicKeyPem),
            privateKeyPem: signing.serviceAccountKey.privateKeyPem,
        };
        this.admin = issue(`${name}-admin`, this.ca("kubernetes"), adminCertificate, this);
        this.steps = issue(`${name}-steps`, this.ca("kubernetes"), stepsCertificate, this);
        if (args.etcd === "external") {
            const { client } = etcdCertificates(args.renewBeforeDays);
            this.etcdClient = issue(`${name}-etcd-client`, this.ca("etcd"), client, this);
            this.etcdSteps = issue(`${name}-etcd-steps`, this.ca("etcd"), stepsCertificate, this);
        }
        // Keep the old encryption seed until a key rotation finishes, because reverting deletes the new seed.
        this.encryptionSeed = finished.seed;
        this.encryptionKeys = recorded(keys);
        this.workerSeed = signing.seed;
        this.fingerprints = pulumi.output(
            Object.fromEntries(trusted.flatMap((each) => Object.entries(each.fingerprints))),
        );
        this.caCertHash = this.ca("kubernetes").certPem.apply(caCertHash);
        this.controlPlaneFiles = pulumi
            .output({ cas: this.authorities, serviceAccountKey: this.serviceAccountKey, etcdClient: this.etcdClient })
            .apply(controlPlaneFiles);

        this.registerOutputs({ caCertHash: this.caCertHash });
    }

    /** One of the cluster's certificate authorities. */
    ca(name: AuthorityName): Signer {
        return this.authorities[name];
    }
}

function declareGenerations(
    name: string,
    { plan, expected = {}, protect = false }: PkiArgs,
    parent: Pki,
): { trusted: Generation[]; signing: Generation; finished: Generation } {
    const rotation = plan?.record?.to ?? neverRotated;
    const declare = (version: number, isProtected: boolean): Generation => {
        const source = plan?.sources.get(version) ?? defaultSource;
        return new Generation(name, { version, source, expected, protect: isProtected, parent });
    };
    const signing = declare(signingVersion(rotation), protect);
    // During a key rotation, the cluster also trusts CAs that do not sign. Those CAs are not protected from deletion,
    // because finishing or reverting the rotation deletes them.
    const others = trustedVersions(rotation)
        .slice(1)
        .map((version) => declare(version, false));
    const finished = others.find(({ args }) => args.version === finishedVersion(rotation)) ?? signing;
    return { trusted: [signing, ...others], signing, finished };
}

/** Saves the progress of a key rotation, if any, in the Pulumi state. */
function declareHistory(
    name: string,
    { plan, encryptionKeyVersion = 0, protect = false }: PkiArgs,
    { seed, args: { source } }: Generation,
    parent: Pki,
): { keys: pulumi.Output<string[]>; recorded: <T>(value: pulumi.Output<T>) => pulumi.Output<T> } {
    const record = plan?.record;
    const allKeys = (text: string): string[] => allEncryptionKeys({ source, record }, text, encryptionKeyVersion);
    const keys = seed.apply((text) => allKeys(text).slice(0, encryptionKeyVersion));
    if (record === undefined) {
        return { keys, recorded: (value) => value };
    }
    const input = seed.apply((text) => {
        const snapshotKeys = [...new Set([...record.snapshotKeys, snapshotKey(text)])];
        return JSON.stringify({ ...record, encryptionKeys: allKeys(text), snapshotKeys } satisfies RotationRecord);
    });
    const { urn } = new pulumi.Stash(
        name,
        { input: pulumi.secret(input) },
        { parent, ...(protect ? { protect } : {}) },
    );
    // `recorded(value)` resolves only after Pulumi has saved the Stash above.
    return { keys, recorded: (value) => pulumi.all([urn, value]).apply(() => value) };
}

/**
 * Creates a private key and a certificate signed by `ca`. If `address` is given, it and 127.0.0.1 become IP SANs.
 * Rotating the CA also replaces this private key, because it may have leaked together with the old CA's key.
 */
export function issue(
    leaf: string,
    ca: Signer,
    { commonName, organization, dnsNames, ipAddresses = [], uses, validityHours, earlyRenewalHours }: Leaf,
    parent: pulumi.Resource,
    address?: pulumi.Output<string>,
): CertificateAndKey {
    const name = versioned(leaf, ca.version);
    const key = new tls.PrivateKey(`${name}-key`, keyTypeOf("ECDSA-P256"), { parent });
    const privateKeyPem = pulumi.secret(key.privateKeyPem);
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
