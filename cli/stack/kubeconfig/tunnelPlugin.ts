/* Installs open-tunnel.sh, with which a plain kubectl reaches an API server that only SSH reaches. */
import { existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { execa } from "execa";
import { readScript } from "../../../components/machine/script";
import { kubeconfigField } from "../apiServer";
import type { Cluster, ClusterMachine } from "../cluster";
import { makePrivateFolder, replaceFile } from "../files";
import { forwardArguments } from "../portForward";
import { gatewaysOf } from "../tunnel";

const apiVersion = "client.authentication.k8s.io/v1";

/** Writes the plugin and its files to a folder, and returns the kubeconfig's user that runs it. */
export function installPlugin(folder: string, cluster: Cluster, port: number, proven?: ClusterMachine): object {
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
    };
    makePrivateFolder(folder);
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
