import type * as pulumi from "@pulumi/pulumi";
import { listInShort } from "../../base/problems";
import type { Rotation } from "../../config/values/rotation";
import { askMachine } from "../machine/askMachine";
import { Script } from "../machine/script";
import type { SavedState } from "./savedState";

const readUsers = new Script("components/cluster/read-key-users.sh", "kubectl-once.sh");
const mostNames = 30;

/** Warns that the next phase of a key rotation may break the user's own Kubernetes API clients. */
export async function rotationWarnings(
    { phase }: Rotation,
    { admin: [admin], kubeconfig }: SavedState,
    opts: pulumi.InvokeOptions,
): Promise<string[]> {
    if (phase === "trust") {
        return [
            "rotation: this update changes the CA in the kubeconfig, which makes Pulumi's Kubernetes provider replace all its resources; to prevent that, first set clusterIdentifier on every provider for this cluster (docs/tasks/keys.md)",
        ];
    }
    const values = { NODE: "the cluster", KUBECONFIG_TEXT: kubeconfig };
    return oldKeyUsers(phase, admin === undefined ? "" : await askMachine(admin, readUsers, values, opts));
}

/**
 * Warns about pods and token Secrets created before the current CA bundle, because they may still use the old keys.
 * `output` is the stdout of read-key-users.sh.
 */
export function oldKeyUsers(phase: "sign" | "finish", output: string): string[] {
    const published = /^published (\S+)$/m.exec(output)?.[1];
    if (published === undefined || !/^end$/m.test(output)) {
        return ["rotation: could not list the pods and token Secrets that may depend on the old keys"];
    }
    const pattern = phase === "sign" ? /^pod (\S+) (\S+) .*kube-api-access-/gm : /^token (\S+) (\S+)/gm;
    const names = [...output.matchAll(pattern)].flatMap(([, name = "", time = ""]) => (time < published ? [name] : []));
    const advice =
        phase === "sign"
            ? "the following pods started before the new CA was published; before you continue, restart those that call the Kubernetes API"
            : "the tokens in the following Secrets were signed by the old key, and will stop working; recreate the Secrets before you continue";
    return names.length === 0 ? [] : [`rotation: ${advice}: ${listInShort(names, mostNames)}`];
}
