import * as pulumi from "@pulumi/pulumi";
import { bringsCertificate } from "../../config/kubeletCertificates";
import type { JoiningArgs } from "./context";
import type { CertificateAndKey, PkiFile } from "../pki/pki";

const certificateFile = "pki/kubelet.crt";
const keyFile = "pki/kubelet.key";

/** Patches are applied in the order of their names: this one comes before each that a user may bring, whose fields so count. */
export const servingPatch: Readonly<Record<string, string>> = {
    "kubeletconfiguration#own+merge.json": JSON.stringify({
        tlsCertFile: `/etc/kubernetes/${certificateFile}`,
        tlsPrivateKeyFile: `/etc/kubernetes/${keyFile}`,
    }),
};

/** Whether the program signs the certificate of a node's kubelet. */
export function isServedByProgram({ kubelet, context }: Pick<JoiningArgs, "kubelet" | "context">): boolean {
    return !context.bringsCertificates && !bringsCertificate(kubelet);
}

/** The files that the patch names, by path below /etc/kubernetes/pki. A kubelet reads them again when they change. */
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
