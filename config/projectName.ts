/** The name that the keys in the files of stacks begin with, and by which the npm commands find keys and machines. */
export const projectName = "pulumi-kubeadm";

/** `pulumi new` offers to rename a project, and leaves the keys as they are: each stack would get the defaults. */
export function projectNameProblems(name: string): string[] {
    const repair = `write "name: ${projectName}" in Pulumi.yaml; clusters are named by their stacks`;
    return name === projectName
        ? []
        : [`the project is named ${name}, so no key that begins with ${projectName}: is read; ${repair}`];
}
