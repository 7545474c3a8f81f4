import { bastionKeyOf } from "./awsOutputs";
import { hostsOf } from "./hosts";

export const adoptedMachines = ["load-balancer", "control-plane-1", "worker-1"];

/** The settings of a small cluster that can be adopted. */
export const adoptable = {
    platform: "hosts",
    controlPlaneNodes: 1,
    workerNodes: 1,
    hostsKey: bastionKeyOf("none"),
    hosts: hostsOf(adoptedMachines),
};
