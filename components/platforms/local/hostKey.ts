import { createPrivateKey, createPublicKey, hkdfSync } from "node:crypto";

/** The bytes that precede the 32-byte seed in an Ed25519 key in PKCS #8 (RFC 8410). */
const pkcs8Prefix = Buffer.from("302e020100300506032b657004220420", "hex");
const keyType = "ssh-ed25519";

/** An SSH key pair, with the field names of `tls.PrivateKey`. */
export interface SshKey {
    readonly privateKeyOpenssh: string;
    readonly publicKeyOpenssh: string;
}

/**
 * Derives a machine's Ed25519 host key from a secret. The key is returned in OpenSSH's format (see PROTOCOL.key).
 * Never change the derivation: running machines have these keys.
 */
export function deriveHostKey(secret: string, machine: string): SshKey {
    const seed = Buffer.from(hkdfSync("sha256", secret, machine, "host key", 32));
    const key = createPrivateKey({ key: Buffer.concat([pkcs8Prefix, seed]), format: "der", type: "pkcs8" });
    const publicKey = createPublicKey(key).export({ format: "der", type: "spki" }).subarray(-32);
    const publicSection = strings(keyType, publicKey);
    const [checkNumbers, comment, padding] = [Buffer.alloc(8), "", Buffer.from([1, 2, 3, 4, 5])];
    const privateFields = strings(keyType, publicKey, Buffer.concat([seed, publicKey]), comment);
    const file = Buffer.concat([
        Buffer.from("openssh-key-v1\0"),
        strings("none", "none", ""),
        uint32(1),
        strings(publicSection, Buffer.concat([checkNumbers, privateFields, padding])),
    ]);
    const lines = file.toString("base64").replaceAll(/.{1,70}/g, "$&\n");
    return {
        privateKeyOpenssh: `-----BEGIN OPENSSH PRIVATE KEY-----\n${lines}-----END OPENSSH PRIVATE KEY-----\n`,
        publicKeyOpenssh: `${keyType} ${publicSection.toString("base64")}`,
    };
}

/** Length-prefixed strings, as in RFC 4251. */
function strings(...fields: readonly (string | Buffer)[]): Buffer {
    return Buffer.concat(fields.flatMap((field) => [uint32(field.length), Buffer.from(field)]));
}

function uint32(value: number): Buffer {
    const bytes = Buffer.alloc(4);
    bytes.writeUInt32BE(value);
    return bytes;
}
