import type * as pulumi from "@pulumi/pulumi";
import { RemoteScript } from "../machine/remoteScript";
import { Script } from "../machine/script";
import type { NodeContext } from "../node/context";
import type { Node } from "../node/node";

const script = new Script("components/cluster/rewrite-secrets.sh", "kubectl.sh");

/** When all API servers read with the newest key, they write with it; then the Secrets that are there are written again. */
export function encryptSecrets(
    name: string,
    nodes: readonly Node[],
    { admin, adminKubeconfig, origin, encryptionKeyVersion }: NodeContext,
    parent: pulumi.Resource,
): void {
    if (encryptionKeyVersion === 0) {
        return;
    }
    const controlPlanes = nodes.filter(({ machine }) => machine.role === "control-plane");
    const reading = controlPlanes.flatMap(({ member }) => member ?? []);
    new RemoteScript(
        name,
        {
            connection: admin.connection,
            identity: origin,
            script,
            values: { NODE: "the cluster", KEY_VERSION: encryptionKeyVersion, KUBECONFIG_TEXT: adminKubeconfig },
            limitSeconds: 7200,
            onUpdate: "run",
        },
        // Webhooks that look at Secrets may need the workers.
        { parent, dependsOn: nodes.flatMap((node) => [...node.encrypt(reading), node.member ?? []].flat()) },
    );
}
