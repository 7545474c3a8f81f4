/**
 * The Pulumi type token of the component that stores outputs such as the admin kubeconfig when `adminOutputs: false`
 * keeps them out of the stack outputs.
 */
export const hiddenOutputsType = "kubeadm:index:HiddenOutputs";
