/*
 * Derives each worker's bootstrap token and kubelet serving key from one random secret, `Pki.workerSeed`. They can be
 * recomputed on every update, so they need no resources in the Pulumi state.
 */
import { createECDH, createPrivateKey, createPublicKey, hkdfSync, type KeyObject, webcrypto } from "node:crypto";
import { leafValidityHours } from "./certificates";

const tokenLength = 22;
/** How far a certificate is backdated, to allow for clock skew. */
const backdateMinutes = 5;

interface Pair {
    readonly certPem: string;
    readonly keyPem: string;
}

export interface WorkerIdentity {
    readonly seed: string;
    readonly node: string;
    /** The ID of the worker's machine, such as an EC2 instance ID. A new ID gives the worker new credentials. */
    readonly machine: string;
}

/** Returns a worker's bootstrap token without kubeadm's dot. Callers split the string into the token ID and secret. */
export function bootstrapToken(worker: WorkerIdentity): string {
    return BigInt(`0x${derive(worker, "bootstrap token").toString("hex")}`)
        .toString(36)
        .slice(-tokenLength);
}

/**
 * Issues a kubelet's serving certificate. Each worker keeps its own private key across renewals, so only the
 * certificate file changes.
 */
export async function issueKubeletCertificate(worker: WorkerIdentity, address: string, ca: Pair): Promise<Pair> {
    await import("reflect-metadata");
    const x509 = await import("@peculiar/x509");
    const key = keyOf(derive(worker, "kubelet key"));
    const signingKey = createPrivateKey(ca.keyPem).export({ format: "jwk" });
    const { crv: namedCurve } = signingKey;
    const scheme = namedCurve === undefined ? { name: "RSASSA-PKCS1-v1_5" } : { name: "ECDSA", namedCurve };
    const algorithm = { ...scheme, hash: "SHA-256" };
    const issuer = new x509.X509Certificate(ca.certPem);
    const issuerKeyId = issuer.getExtension(x509.SubjectKeyIdentifierExtension)?.keyId;
    const certificate = await x509.X509CertificateGenerator.create({
        subject: [{ CN: [worker.node] }],
        issuer: issuer.subjectName,
        notBefore: new Date(Date.now() - backdateMinutes * 60_000),
        notAfter: new Date(Date.now() + leafValidityHours * 3_600_000),
        publicKey: new x509.PublicKey(createPublicKey(key).export({ type: "spki", format: "pem" }).toString()),
        signingKey: await webcrypto.subtle.importKey("jwk", signingKey, algorithm, false, ["sign"]),
        signingAlgorithm: algorithm,
        extensions: [
            new x509.BasicConstraintsExtension(false, undefined, true),
            new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true),
            new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.serverAuth]),
            new x509.SubjectAlternativeNameExtension([
                { type: "dns", value: worker.node },
                { type: "ip", value: address },
                { type: "ip", value: "127.0.0.1" },
            ]),
            ...(issuerKeyId === undefined ? [] : [new x509.AuthorityKeyIdentifierExtension(issuerKeyId)]),
        ],
    });
    return { certPem: certificate.toString("pem"), keyPem: key.export({ type: "sec1", format: "pem" }).toString() };
}

function derive({ seed, node, machine }: WorkerIdentity, purpose: string): Buffer {
    return Buffer.from(hkdfSync("sha256", seed, `${node} ${machine}`, purpose, 32));
}

function keyOf(scalar: Buffer): KeyObject {
    const curve = createECDH("prime256v1");
    curve.setPrivateKey(scalar);
    const point = curve.getPublicKey();
    const [x, y] = [point.toString("base64url", 1, 33), point.toString("base64url", 33)];
    return createPrivateKey({ format: "jwk", key: { kty: "EC", crv: "P-256", d: scalar.toString("base64url"), x, y } });
}
