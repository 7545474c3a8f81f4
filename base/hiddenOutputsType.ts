/** The type of the component that holds the administrator's outputs in a stack with `adminOutputs: false`. */
export const hiddenOutputsType = "kubeadm:index:HiddenOutputs";
