/**
 * The Pulumi type token of the `HiddenOutputs` component. With `adminOutputs: false`, credentials such as the admin
 * kubeconfig are stored in that component instead of the stack outputs.
 */
export const hiddenOutputsType = "kubeadm:index:HiddenOutputs";
