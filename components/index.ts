/**
 * The library's public API. List each new run-time export in package.js too. `npm run fix` generates package.d.ts from
 * these modules.
 */
export type { KubeadmApps, KubeadmClusterArgs, KubeadmHost } from "./kubeadmCluster/args";
export { KubeadmCluster, type KubeadmNode } from "./kubeadmCluster/kubeadmCluster";
export { type KeyPair, machineUserData, type MachineUserDataArgs } from "./kubeadmCluster/machineUserData";
