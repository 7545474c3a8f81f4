import * as pulumi from "@pulumi/pulumi";
import { instanceUserData, userData } from "../platforms/aws/userData";

/** An SSH key pair, such as a `PrivateKey` of the package `@pulumi/tls`. */
export interface KeyPair {
    privateKeyOpenssh: pulumi.Input<string>;
    publicKeyOpenssh: pulumi.Input<string>;
}

export interface MachineUserDataArgs {
    /** The machine's hostname. */
    name: pulumi.Input<string>;
    /** The machine's ED25519 host key. Pass its public key as `hostKey` in `hosts`. */
    hostKey: KeyPair;
    /** The key for SSH logins. Pass its private key as `hostsKey`. */
    loginKey: KeyPair;
    /**
     * The version of the generated user data. Use 2 for new machines. Keep the value for existing machines, because
     * most clouds replace a machine whose user data changes.
     *
     * Version 2 fixes two problems of version 1:
     * - systemd-networkd deletes pod routes when it restarts.
     * - sshd blocks the bastion's address after failed logins.
     *
     * @default 1
     */
    revision?: 1 | 2;
}

const revisions = new Map([
    [1, userData],
    [2, instanceUserData],
]);

/**
 * Returns cloud-init user data for a new node. It installs the SSH host key and the required packages, and creates the
 * user `admin`, who logs in with `loginKey`. The result is a Pulumi secret, because it contains the private host key.
 */
export function machineUserData({ name, hostKey, loginKey, revision = 1 }: MachineUserDataArgs): pulumi.Output<string> {
    const render = revisions.get(revision);
    if (render === undefined) {
        throw new pulumi.RunError(`machineUserData: revision is ${JSON.stringify(revision)}; use the number 1 or 2`);
    }
    return pulumi
        .all([name, hostKey.privateKeyOpenssh, hostKey.publicKeyOpenssh, loginKey.publicKeyOpenssh])
        .apply(([hostname, privateKey, hostPublicKey, authorizedKey]) =>
            render({
                name: hostname,
                kind: "node",
                hasEtcdDisk: false,
                hostKey: privateKey,
                hostPublicKey,
                authorizedKey,
            }),
        );
}
