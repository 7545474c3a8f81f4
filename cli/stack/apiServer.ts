import { once } from "node:events";
import { isIP } from "node:net";
import { checkServerIdentity, connect, type PeerCertificate } from "node:tls";

const probeSeconds = 3;

/** A field of a kubeconfig that pulumi-kubeadm generated; empty if it is missing. */
export function kubeconfigField(
    kubeconfig: string,
    field: "server" | "certificate-authority-data" | "client-certificate-data" | "client-key-data",
): string {
    return new RegExp(`^ *${field}: "?([^"\\s]*)`, "m").exec(kubeconfig)?.[1] ?? "";
}

/** Whether a kubeconfig points at a port of this computer. */
export function pointsAtLoopback(kubeconfig: string): boolean {
    return kubeconfigField(kubeconfig, "server").startsWith("https://127.0.0.1:");
}

/** The host of a kubeconfig's server. The API server's certificate is verified for this name, in a tunnel too. */
export function serverName(kubeconfig: string): string {
    return hostOf(kubeconfigField(kubeconfig, "server"));
}

function hostOf(url: string): string {
    return new URL(url).hostname.replaceAll(/[[\]]/g, "");
}

/**
 * Whether the kubeconfig's API server completes a TLS handshake at this URL. An open port would prove too little: on
 * this computer's network, the cluster's private address may belong to another server.
 */
export async function apiAnswers(kubeconfig: string, url = kubeconfigField(kubeconfig, "server")): Promise<boolean> {
    if (!URL.canParse(url)) {
        return false;
    }
    const name = serverName(kubeconfig);
    const options = {
        host: hostOf(url),
        port: Number(new URL(url).port || 443),
        ca: Buffer.from(kubeconfigField(kubeconfig, "certificate-authority-data"), "base64"),
        allowPartialTrustChain: true,
        checkServerIdentity: (_: string, certificate: PeerCertificate) => checkServerIdentity(name, certificate),
        ...(isIP(name) === 0 ? { servername: name } : {}),
    };
    const socket = connect(options);
    try {
        await once(socket, "secureConnect", { signal: AbortSignal.timeout(probeSeconds * 1000) });
        return true;
    } catch {
        return false;
    } finally {
        socket.destroy();
    }
}
