import { isDeepStrictEqual } from "node:util";
import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import * as tls from "@pulumi/tls";
import { authorities, type AuthorityName, authorityValidityHours, keyTypeOf, publicKeyOf } from "./certificates";
import { type Fingerprints, givenKeys, verifiedFingerprint } from "./fingerprints";
import { defaultSource, type GenerationSource, versioned } from "./versions";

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

export interface GenerationArgs {
    readonly version: number;
    readonly source: GenerationSource;
    readonly expected: Fingerprints;
    readonly protect: boolean;
    readonly parent: pulumi.Resource;
}

/**
 * Declares one version of the cluster's keys: three CAs, a service account key, and a random seed from which encryption
 * keys are derived. Each key rotation creates a new version. User-supplied keys are copied into the Pulumi state; the
 * others are generated.
 */
export class Generation {
    readonly authorities: Readonly<Record<AuthorityName, CertificateAndKey>>;
    readonly serviceAccountKey: KeyPair;
    readonly seed: pulumi.Output<string>;
    readonly fingerprints: Record<string, pulumi.Output<string>> = {};
    private readonly saved: pulumi.Stash[];
    private readonly permanent: pulumi.CustomResourceOptions;

    constructor(
        private readonly name: string,
        readonly args: GenerationArgs,
    ) {
        const { source, protect, parent } = args;
        const opts = { parent, ...(protect ? { protect } : {}) };
        this.saved = isDeepStrictEqual(source, defaultSource)
            ? []
            : [new pulumi.Stash(this.nameOf("source"), { input: pulumi.secret(JSON.stringify(source)) }, opts)];
        this.permanent = { ...opts, dependsOn: this.saved };
        this.authorities = {
            kubernetes: this.authority("kubernetes"),
            "front-proxy": this.authority("front-proxy"),
            etcd: this.authority("etcd"),
        };
        this.serviceAccountKey = this.key("service-account-key");
        // The keys that encrypt Secrets are derived from this seed. Create it even if encryption is off, so that no
        // config change can delete it.
        const password = { length: 64, special: false };
        const seed = new random.RandomPassword(this.nameOf("encryption-seed"), password, this.permanent);
        this.seed = this.verified("encryption-seed", seed.result);
    }

    private nameOf(suffix: string): string {
        return versioned(`${this.name}-${suffix}`, this.args.version);
    }

    private authority(ca: AuthorityName): CertificateAndKey {
        const { source, version, parent } = this.args;
        const { commonName, field } = authorities[ca];
        const { privateKeyPem } = this.key(`${ca}-key`);
        const given = source.given[field];
        if (given !== undefined) {
            return { certPem: this.onceSaved(given.certPem), keyPem: privateKeyPem };
        }
        const certificate = new tls.SelfSignedCert(
            this.nameOf(ca),
            {
                privateKeyPem,
                subject: { commonName: versioned(commonName, version) },
                isCaCertificate: true,
                allowedUses: ["cert_signing", "crl_signing", "digital_signature"],
                setSubjectKeyId: true,
                validityPeriodHours: authorityValidityHours,
            },
            { parent },
        );
        return { certPem: certificate.certPem, keyPem: privateKeyPem };
    }

    private key(key: string): KeyPair {
        const { given, algorithm } = this.args.source;
        const pem = givenKeys(given)[key];
        const { publicKeyPem, privateKeyPem } =
            pem === undefined
                ? new tls.PrivateKey(this.nameOf(key), keyTypeOf(algorithm), this.permanent)
                : { publicKeyPem: this.onceSaved(publicKeyOf(pem)), privateKeyPem: this.onceSaved(pem) };
        return { publicKeyPem, privateKeyPem: this.verified(key, publicKeyPem, pulumi.secret(privateKeyPem)) };
    }

    private onceSaved(text: string): pulumi.Output<string> {
        return pulumi.all(this.saved.map(({ urn }) => urn)).apply(() => text);
    }

    /**
     * Keeps an accidentally regenerated key from reaching a machine. Fails if the key's hash differs from the hash
     * saved for the running cluster.
     * @param covered The value to hash: the public key of a key pair, or else the secret itself.
     * @param secret The value to return after the check, such as the private key of a key pair.
     */
    private verified(key: string, covered: pulumi.Output<string>, secret = covered): pulumi.Output<string> {
        const name = versioned(key, this.args.version);
        this.fingerprints[name] = verifiedFingerprint(name, covered, this.args.expected[name]);
        return pulumi.all([secret, this.fingerprints[name]]).apply(([text]) => text);
    }
}
