/* Installs open-tunnel.sh, with which a plain kubectl reaches an API server that only SSH reaches. */
import { existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { execa } from "execa";
import { readScript } from "../../../components/machine/script";
import { kubeconfigField } from "../apiServer";
import type { Cluster, ClusterMachine } from "../cluster";
import { makePrivateFolder, replaceFile } from "../files";
import type { LoginKey } from "../loginKeys";
import { forwardArguments } from "../portForward";
import { gatewaysOf } from "../tunnel";

const apiVersion = "client.authentication.k8s.io/v1";

export interface PluginArgs {
    readonly cluster: Cluster;
    readonly port: number;
    /** The gateway that is known to reach the API server. */
    readonly proven: ClusterMachine | undefined;
    /** Where the user's own SSH keys are, if the stack has none. */
    readonly keys: readonly LoginKey[];
}

/** Writes the plugin and its files to a folder, and returns the kubeconfig's user that runs it. */
export function installPlugin(folder: string, { cluster, port, proven, keys }: PluginArgs): object {
    const forward = { port, endpoint: cluster.endpoint, keyFolder: folder, patienceSeconds: 15 };
    const gateways = gatewaysOf(cluster);
    // The gateways before the proven one did not reach the API server, so they go last.
    const start = Math.max(
        0,
        gateways.findIndex(({ name }) => name === proven?.name),
    );
    const [clientCertificateData, clientKeyData] = (["client-certificate-data", "client-key-data"] as const).map(
        (field) => Buffer.from(kubeconfigField(cluster.kubeconfig, field), "base64").toString(),
    );
    const status = { expirationTimestamp: "@EXPIRY@", clientCertificateData, clientKeyData };
    const files = {
        "open-tunnel.sh": readScript("cli/stack/kubeconfig/open-tunnel.sh"),
        // kubectl would skip the plugin if the kubeconfig itself had the client certificate.
        "credential.json": JSON.stringify({ apiVersion, kind: "ExecCredential", status }),
        gateways: [...gateways.slice(start), ...gateways.slice(0, start)]
            .map((gateway) => forwardArguments(forward, gateway).join("\t"))
            .join("\n"),
        known_hosts: cluster.knownHosts,
        "login-key": cluster.loginKey,
        "admin-key": cluster.adminKey,
        "key-ids": keys.map(({ fingerprint, file }) => fingerprint ?? file).join("\n"),
        "key-agents": keys.flatMap(({ agent }) => agent ?? []).join("\n"),
        "key-files": keys.every(({ file = "" }) => existsSync(file)) ? keys.map(({ file }) => file).join("\n") : "",
    };
    makePrivateFolder(folder);
    replaceFile(join(folder, "askpass.sh"), readScript("cli/stack/askpass.sh"), 0o700);
    for (const [name, content = ""] of Object.entries(files)) {
        if (content === "") {
            rmSync(join(folder, name), { force: true });
        } else {
            replaceFile(join(folder, name), `${content.trimEnd()}\n`);
        }
    }
    return { exec: { apiVersion, command: "bash", args: [join(folder, "open-tunnel.sh")], interactiveMode: "Never" } };
}

/** Closes the plugin's tunnel, and deletes its folder. */
export async function removePlugin(folder: string): Promise<void> {
    if (existsSync(join(folder, "socket"))) {
        await execa("ssh", ["-F", "none", "-S", "socket", "-O", "exit", "tunnel"], { cwd: folder, reject: false });
    }
    rmSync(folder, { recursive: true, force: true });
}
