import type * as pulumi from "@pulumi/pulumi";
import { encryptionFile } from "../../config/encryption";
import { nodeNameOf } from "../machine/machine";
import { RemoteScript } from "../machine/remoteScript";
import { Script } from "../machine/script";
import type { NodeArgs } from "./context";

const script = new Script("components/node/set-encryption.sh");

/**
 * Declares the resource that configures Secrets encryption on a control plane; none if encryption is off. A new key is
 * rolled out in two phases, selected by `use`: "read" lets the API server decrypt with the key, and "write" makes it
 * encrypt with the key too.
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
