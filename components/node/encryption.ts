import type * as pulumi from "@pulumi/pulumi";
import { encryptionFile } from "../../config/encryption";
import { nodeNameOf } from "../machine/machine";
import { RemoteScript } from "../machine/remoteScript";
import { Script } from "../machine/script";
import { encryptionKeys } from "../pki/encryptionKeys";
import type { NodeArgs } from "./context";

const script = new Script("components/node/set-encryption.sh");

/**
 * Has the API server of a control plane `read` with all keys for Secrets, or `write` with the newest one too. Workers have no
 * such step, nor have clusters without keys.
 */
export function encryptionStep(
    name: string,
    use: "read" | "write",
    { machine, role, admission, context: { pki, encryptionKeyVersion } }: NodeArgs,
    opts: pulumi.CustomResourceOptions,
): RemoteScript[] {
    if (role === "worker" || encryptionKeyVersion === 0) {
        return [];
    }
    const values = {
        NODE: nodeNameOf(machine),
        FILE: encryptionFile,
        KEYS: pki.encryptionSeed.apply((seed) => encryptionKeys(seed, encryptionKeyVersion)),
        LEAST_VERSION: use === "write" ? encryptionKeyVersion : admission.apply(({ keyVersion = 0 }) => keyVersion),
    };
    const { connection, identity } = machine;
    return [
        new RemoteScript(name, { connection, identity, script, values, limitSeconds: 1000, onUpdate: "run" }, opts),
    ];
}
