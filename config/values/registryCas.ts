import { X509Certificate } from "node:crypto";
import { refine } from "./objects";
import { host, type Json, mapOf, type Reader, text, withExample } from "./readers";

/** Maps a registry or mirror host to the CA certificates (PEM) to trust for it. */
export type RegistryCas = Readonly<Record<string, string>>;

/**
 * Parses a map of the form {host: PEM certificates}. Accepts any line endings and indentation, and drops all text
 * outside the certificates.
 */
export const registryCas: Reader<RegistryCas> = refine(
    withExample(mapOf(certificates), "{harbor.example.com: PEM}"),
    (cas) => Object.fromEntries(Object.entries(cas).map(([name, pem]) => [host(name), pem])),
);

/** Extracts the certificates from a string as normalized PEM. */
export function certificates(value: Json): string {
    const [, ...blocks] = text(value).split("-----BEGIN CERTIFICATE-----");
    if (blocks.length === 0) {
        throw new Error(
            "found no -----BEGIN CERTIFICATE-----; provide the CA certificate as PEM text, not a path or a key",
        );
    }
    return blocks.map(certificate).join("");
}

function certificate(block: string, index: number): string {
    const [content = ""] = block.replaceAll(/\\[nr]/g, "").split("-----END");
    try {
        return new X509Certificate(Buffer.from(content, "base64")).toString();
    } catch {
        throw new Error(`certificate ${index + 1} cannot be parsed; copy all of its lines`);
    }
}
