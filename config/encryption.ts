import type { ClusterConfig } from "./clusterConfig";
import { withApiServerVolume } from "./staticPodFiles";

/** Not among the files that a reset of an interrupted join takes away. */
const folder = "/etc/kubernetes/pulumi-kubeadm-encryption";

/** The EncryptionConfiguration that `set-encryption.sh` writes. */
export const encryptionFile = `${folder}/config.yaml`;

/** By these an API server takes other keys without a restart. */
export const encryptionFlags: Readonly<Record<string, string>> = {
    "encryption-provider-config": encryptionFile,
    "encryption-provider-config-automatic-reload": "true",
};

/** The configuration with what API servers need for `encryptionKeyVersion`. Flags of the user stay, so that a rule sees them. */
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
