import type * as pulumi from "@pulumi/pulumi";
import { scriptStep } from "../machine/peerScript";
import { Script } from "../machine/script";
import type { NodeContext } from "../node/context";
import type { Node } from "../node/node";

const script = new Script("components/cluster/rewrite-secrets.sh", "kubectl.sh");

/**
 * Rolls out the newest encryption key for Secrets. Once all API servers can decrypt with the key, they start to encrypt
 * with it, and then the existing Secrets are rewritten.
 */
export function encryptSecrets(
    name: string,
    {
        controlPlanes,
        members,
    }: { readonly controlPlanes: readonly Node[]; readonly members: readonly pulumi.Resource[] },
    { admin, adminKubeconfig, origin, encryptionKeyVersion }: NodeContext,
    parent: pulumi.Resource,
): void {
    if (encryptionKeyVersion === 0) {
        return;
    }
    const reading = controlPlanes.flatMap(({ member }) => member ?? []);
    scriptStep(
        name,
        {
            connection: admin.connection,
            identity: origin,
            script,
            values: { NODE: "the cluster", KEY_VERSION: encryptionKeyVersion, KUBECONFIG_TEXT: adminKubeconfig },
            limitSeconds: 7200,
            onUpdate: "run",
        },
        // Wait for the workers too: admission webhooks for Secrets may run on them.
        { parent, dependsOn: [...controlPlanes.flatMap((node) => node.encrypt(reading)), ...members] },
    );
}
