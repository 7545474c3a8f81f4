import * as pulumi from "@pulumi/pulumi";
import { setsServingCertificate } from "../../config/kubeletCertificates";
import type { JoiningArgs } from "./context";
import type { CertificateAndKey, PkiFile } from "../pki/pki";

const certificateFile = "pki/kubelet.crt";
const keyFile = "pki/kubelet.key";

/**
 * The kubeadm patch that points the kubelet at its serving certificate. kubeadm applies patches in file name order. The
 * `#` in this name sorts it first, so that the user's patches can override it.
 */
export const servingPatch: Readonly<Record<string, string>> = {
    "kubeletconfiguration#own+merge.json": JSON.stringify({
        tlsCertFile: `/etc/kubernetes/${certificateFile}`,
        tlsPrivateKeyFile: `/etc/kubernetes/${keyFile}`,
    }),
};

/** Whether this program issues the serving certificate of a node's kubelet. */
export function needsServingCertificate({ kubelet, context }: Pick<JoiningArgs, "kubelet" | "context">): boolean {
    return !context.hasUserServingCertificates && !setsServingCertificate(kubelet);
}

/**
 * The kubelet's serving certificate and key files. Paths are relative to /etc/kubernetes/pki. The kubelet reloads the
 * files when they change.
 */
export function servingFiles(serving: CertificateAndKey | undefined): pulumi.Output<Record<string, PkiFile>> {
    return pulumi.output(serving).apply((pair): Record<string, PkiFile> => {
        if (pair === undefined) {
            return {};
        }
        return {
            "kubelet.key": { content: pair.keyPem, mode: "0600" },
            "kubelet.crt": { content: pair.certPem, mode: "0644" },
        };
    });
}
