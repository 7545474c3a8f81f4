import type { ClusterConfig } from "../clusterConfig";

/**
 * The upper limit of `renewCertificatesBefore`. kubeadm's certificates are valid for 365 days. A setting near 365
 * would trigger a renewal on almost every update.
 */
const maxDays = 300;

/** Checks the range of `renewCertificatesBefore`. */
export function renewalRules({ renewCertificatesBefore: days }: ClusterConfig): string[] {
    return days >= 1 && days <= maxDays
        ? []
        : [
              `renewCertificatesBefore: ${days} days is not between 1 and ${maxDays}; kubeadm's certificates are valid for 365 days`,
          ];
}
