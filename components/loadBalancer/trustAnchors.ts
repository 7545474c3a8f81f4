import { X509Certificate } from "node:crypto";

/** The DER-encoded trust settings that `openssl x509 -addtrust serverAuth` appends to a certificate. */
const trustedForServers = Buffer.from("300c300a06082b06010505070301", "hex");

/** Marks the intermediate CAs in a PEM bundle as trusted, so that HAProxy does not need the root CA as well. */
export function opensslTrustAnchors(bundle: string): string {
    return bundle.replaceAll(/-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----/gs, (pem) => {
        const { subject, issuer, raw } = new X509Certificate(pem);
        const lines = Buffer.concat([raw, trustedForServers])
            .toString("base64")
            .replaceAll(/.{1,64}/g, "$&\n");
        return subject === issuer
            ? pem
            : `-----BEGIN TRUSTED CERTIFICATE-----\n${lines}-----END TRUSTED CERTIFICATE-----`;
    });
}
