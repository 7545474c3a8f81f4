/* Errors in this file never quote their input, which contains private keys. */
import { createPrivateKey, type KeyObject, X509Certificate } from "node:crypto";
import { anyMap, isList, type Json, mapWith, optionalField, readAll, type Reader } from "./readers";
import { certificates } from "./registryCas";

export interface GivenAuthority {
    readonly certPem: string;
    readonly keyPem: string;
}

/** The parts of the PKI that the user supplies. The others are generated. */
export interface GivenPki {
    readonly ca?: GivenAuthority | undefined;
    readonly frontProxyCa?: GivenAuthority | undefined;
    readonly etcdCa?: GivenAuthority | undefined;
    readonly serviceAccountKey?: string | undefined;
    /** The base64 keys that encrypt Secrets in etcd, ordered by key version. The first is version 1. */
    readonly encryptionKeys?: readonly string[] | undefined;
}

const fields = ["ca", "frontProxyCa", "etcdCa", "serviceAccountKey", "encryptionKeys"];
const curves = ["prime256v1", "secp384r1", "secp521r1"];

/** Parses the config key `pki`. */
export const givenPki: Reader<GivenPki> = (value) => {
    const map = fieldsOf(value);
    const [, ca, frontProxyCa, etcdCa, serviceAccountKey, keys] = readAll(
        () => mapWith("the fields are", fields, map),
        () => optionalField(map, "ca", authority),
        () => optionalField(map, "frontProxyCa", authority),
        () => optionalField(map, "etcdCa", authority),
        () => optionalField(map, "serviceAccountKey", (pem) => pemOf(privateKey(pem))),
        () => optionalField(map, "encryptionKeys", encryptionKeys),
    );
    const pki = { ca, frontProxyCa, etcdCa, serviceAccountKey, encryptionKeys: keys };
    const caKeys = [ca, frontProxyCa, etcdCa].flatMap((each) => each?.keyPem ?? []);
    if (new Set(caKeys).size < caKeys.length) {
        throw new Error("two CAs have the same key, so each would accept the other's clients; use separate CAs");
    }
    return Object.fromEntries(Object.entries(pki).filter(([, part]) => part !== undefined));
};

function fieldsOf(value: Json): Readonly<Record<string, Json>> {
    try {
        return anyMap(value);
    } catch {
        throw new Error(
            "the value is not a map; set each field separately, for example: cat ca.crt ca.key | npm run pulumi -- config set --secret --path pki.ca",
        );
    }
}

/**
 * Parses a CA's private key and certificate. Drops the rest of the chain, because a cluster that trusted a company's
 * root CA would accept every certificate issued under that root.
 */
function authority(value: Json): GivenAuthority {
    const key = privateKey(value);
    const certificate = certificates(value)
        .split(/(?=-----BEGIN)/)
        .map((pem) => new X509Certificate(pem))
        .find((each) => each.checkPrivateKey(key));
    if (certificate === undefined) {
        throw new Error("the private key does not belong to the certificate");
    }
    if (!certificate.ca) {
        const subject = certificate.subject.replaceAll("\n", ", ");
        throw new Error(`${subject} cannot sign certificates; it needs CA:TRUE and the key usage keyCertSign`);
    }
    return { certPem: certificate.toString(), keyPem: pemOf(key) };
}

/** Parses a PEM private key in PKCS #1, SEC 1 or PKCS #8 format. Accepts any line endings and indentation. */
function privateKey(value: Json): KeyObject {
    const pem = typeof value === "string" ? value.replaceAll(/\\[nr]/g, "") : "";
    const [block, ...others] = pem.matchAll(/-----BEGIN ((?:[A-Z]+ )?PRIVATE KEY)-----(.*?)-----END/gs);
    if (block === undefined || others.length > 0) {
        throw new Error("expected PEM text with exactly one private key; provide the content of the files, not a path");
    }
    const [whole, label = "", body = ""] = block;
    if (whole.includes("ENCRYPTED")) {
        throw new Error("the private key has a passphrase; decrypt it with openssl pkey -in FILE");
    }
    let key;
    try {
        const lines = body.replaceAll(/\s/g, "").replaceAll(/.{1,64}/g, "$&\n");
        key = createPrivateKey(`-----BEGIN ${label}-----\n${lines}-----END ${label}-----\n`);
    } catch {
        throw new Error("the private key cannot be parsed; provide the complete, unmodified PEM file");
    }
    const { modulusLength = 0, namedCurve = "" } = key.asymmetricKeyDetails ?? {};
    if (!(key.asymmetricKeyType === "rsa" ? modulusLength >= 2048 : curves.includes(namedCurve))) {
        throw new Error("the key must be RSA with at least 2048 bits, or ECDSA on P-256, P-384 or P-521");
    }
    return key;
}

/** Encodes a private key in the same PEM format as kubeadm. */
function pemOf(key: KeyObject): string {
    return key.export({ type: key.asymmetricKeyType === "rsa" ? "pkcs1" : "sec1", format: "pem" }).toString();
}

function encryptionKeys(value: Json): readonly string[] {
    const isKey = (each: Json): each is string => typeof each === "string" && /^[A-Za-z0-9+/]{43}=$/.test(each);
    if (!isList(value) || !value.every(isKey)) {
        throw new Error("expected a list of 32-byte keys in base64");
    }
    return value;
}
