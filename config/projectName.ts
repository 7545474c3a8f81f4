/** The Pulumi project name, which is the prefix of each config key, as in `pulumi-kubeadm:platform`. */
export const projectName = "pulumi-kubeadm";

/**
 * Rejects a renamed project. `pulumi new` can rename the project but leave the old prefix on the config keys. Pulumi
 * would ignore those keys, and every stack would silently get the defaults.
 */
export function projectNameProblems(name: string): string[] {
    const repair = `write "name: ${projectName}" in Pulumi.yaml (to name the cluster, set clusterName)`;
    return name === projectName
        ? []
        : [`the project is named ${name}, so Pulumi ignores all "${projectName}:" config keys; ${repair}`];
}
