import type { ClusterConfig } from "./clusterConfig";
import { withApiServerVolume } from "./staticPodFiles";

/**
 * The folder on each control plane that holds the encryption keys for Secrets. It is separate from kubeadm's files, so
 * that the keys survive when a node is reset to retry an interrupted `kubeadm join`.
 */
const folder = "/etc/kubernetes/pulumi-kubeadm-encryption";

/** The EncryptionConfiguration that `set-encryption.sh` writes. */
export const encryptionFile = `${folder}/config.yaml`;

/** API server flags that load the encryption keys and reload them without a restart. */
export const encryptionFlags: Readonly<Record<string, string>> = {
    "encryption-provider-config": encryptionFile,
    "encryption-provider-config-automatic-reload": "true",
};

/**
 * Adds the API server flags and the volume for encrypting Secrets at rest. Never overwrites a flag that the user set;
 * validation reports such a conflict later.
 */
export function withEncryption(config: ClusterConfig): ClusterConfig {
    return (config.encryptionKeyVersion ?? 0) === 0
        ? config
        : {
              ...config,
              apiServerExtraArgs: { ...encryptionFlags, ...config.apiServerExtraArgs },
              extraVolumes: withApiServerVolume(config.extraVolumes, {
                  name: "encryption-keys",
                  folder,
                  readOnly: true,
              }),
          };
}
