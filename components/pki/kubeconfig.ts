import * as pulumi from "@pulumi/pulumi";
import type { Pki } from "./pki";
import { yamlDocument } from "../../base/yamlDocument";

export interface KubeconfigArgs {
    readonly clusterName: string;
    /** URL of the API server: `https://host:port`. */
    readonly server: string;
    /** The name of the kubeconfig's user entry. @default "kubernetes-admin" */
    readonly user?: string;
    /** The context's default namespace. If omitted, the context sets no namespace. */
    readonly namespace?: string | undefined;
    /** The PEM certificates of all trusted CAs. The two fields below are PEM too. */
    readonly caCertificate: string;
    readonly clientCertificate: string;
    readonly clientKey: string;
}

/** A self-contained kubeconfig with one cluster and one user, who authenticates with a client certificate. */
export function kubeconfig(args: KubeconfigArgs): string {
    const { user = "kubernetes-admin", namespace } = args;
    const context = `${user}@${args.clusterName}`;
    return yamlDocument({
        apiVersion: "v1",
        kind: "Config",
        clusters: [
            {
                name: args.clusterName,
                cluster: { server: args.server, "certificate-authority-data": base64(args.caCertificate) },
            },
        ],
        users: [
            {
                name: user,
                user: {
                    "client-certificate-data": base64(args.clientCertificate),
                    "client-key-data": base64(args.clientKey),
                },
            },
        ],
        contexts: [
            {
                name: context,
                context: { cluster: args.clusterName, user, ...(namespace === undefined ? {} : { namespace }) },
            },
        ],
        "current-context": context,
    });
}

/**
 * Returns an admin kubeconfig as a Pulumi secret.
 *
 * @param endpoint The API server's `host:port`.
 * @param who "admin" selects the user's certificate, which is valid for one year. "steps" selects the long-lived
 * certificate for this program's scripts.
 */
export function adminKubeconfig(
    clusterName: string,
    endpoint: pulumi.Output<string>,
    pki: Pki,
    who: "admin" | "steps",
): pulumi.Output<string> {
    const parts = pulumi.all([endpoint, pki.ca("kubernetes").bundlePem, pki[who]]);
    return pulumi.secret(
        parts.apply(([address, caCertificate, { certPem, keyPem }]) =>
            kubeconfig({
                clusterName,
                server: `https://${address}`,
                caCertificate,
                clientCertificate: certPem,
                clientKey: keyPem,
            }),
        ),
    );
}

function base64(text: string): string {
    return Buffer.from(text).toString("base64");
}
