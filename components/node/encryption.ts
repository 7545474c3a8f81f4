import type * as pulumi from "@pulumi/pulumi";
import { encryptionFile } from "../../config/encryption";
import { nodeNameOf } from "../machine/machine";
import { RemoteScript } from "../machine/remoteScript";
import { Script } from "../machine/script";
import type { NodeArgs } from "./context";

const script = new Script("components/node/set-encryption.sh");

/**
 * Declares the resource that configures Secrets encryption on a control plane. If `use` is "read", the API server can
 * decrypt with all keys. If `use` is "write", it also encrypts with the newest key. Returns an empty list if encryption
 * is off.
 */
export function encryptionStep(
    name: string,
    use: "read" | "write",
    { machine, admission, context: { pki, encryptionKeyVersion } }: NodeArgs,
    opts: pulumi.CustomResourceOptions,
): RemoteScript[] {
    if (encryptionKeyVersion === 0) {
        return [];
    }
    const values = {
        NODE: nodeNameOf(machine),
        FILE: encryptionFile,
        KEYS: pki.encryptionKeys,
        LEAST_VERSION: use === "write" ? encryptionKeyVersion : admission.apply(({ keyVersion = 0 }) => keyVersion),
    };
    const { connection, identity } = machine;
    return [
        new RemoteScript(name, { connection, identity, script, values, limitSeconds: 1000, onUpdate: "run" }, opts),
    ];
}
