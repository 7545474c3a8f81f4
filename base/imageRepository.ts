/** kubeadm's default image repository. */
export const defaultImageRepository = "registry.k8s.io";

/** Rewrites an image name for a custom `imageRepository`. As in kubeadm, coredns/coredns then becomes just coredns. */
export function inRepository(image: string, repository: string | undefined): string {
    return repository === undefined ? image : `${repository}${image.slice(image.lastIndexOf("/"))}`;
}
