import { X509Certificate } from "node:crypto";
import { host, type Json, mapOf, type Reader, text } from "./readers";

/** Certificates of CAs as PEM, by the host of the registry or mirror whose certificate they have signed. */
export type RegistryCas = Readonly<Record<string, string>>;

/** A map of hosts to certificates, with whatever line ends and indentation. Of a text nothing but its certificates is kept. */
export const registryCas: Reader<RegistryCas> = (value) =>
    Object.fromEntries(Object.entries(mapOf(certificates)(value)).map(([name, pem]) => [host(name), pem]));

/** The certificates in a text, as PEM. */
export function certificates(value: Json): string {
    const [, ...blocks] = text(value).split("-----BEGIN CERTIFICATE-----");
    if (blocks.length === 0) {
        throw new Error(
            "it has no -----BEGIN CERTIFICATE-----; give the text of the CA's certificate as PEM, not a path or a key",
        );
    }
    return blocks.map(certificate).join("");
}

function certificate(block: string, index: number): string {
    const [content = ""] = block.replaceAll(/\\[nr]/g, "").split("-----END");
    try {
        return new X509Certificate(Buffer.from(content, "base64")).toString();
    } catch {
        throw new Error(`its certificate ${index + 1} cannot be read; copy all of its lines`);
    }
}
