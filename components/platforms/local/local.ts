import { loadBalancer, secondLoadBalancer } from "../../../base/machinesInFront";
import type { PlatformDefinition } from "../platformDefinition";
import { assignHosts, localAddress } from "./addresses";
import { localChanges, localFacts } from "./facts";
import { localRules } from "./rules";

/** Containers on this computer. */
export const local: PlatformDefinition = {
    machinesInFront: ({ localLoadBalancers }) =>
        localLoadBalancers === 2 ? [loadBalancer, secondLoadBalancer] : [loadBalancer],
    sizeKey: "workerPools",
    surges: false,
    clears: false,
    autoscales: false,
    nodeNameSuffix: 0,
    // A container has the cgroups of the computer.
    defaults: { allowCgroupV1: true },
    rules: localRules,
    endpointHost: ({ localSubnet }) => localAddress(localSubnet, loadBalancer),
    facts: localFacts,
    changes: localChanges,
    assignHosts,
    bringsMirror: true,
    create: (...args) => {
        // Who only reads the configuration loads no SDK.
        // eslint-disable-next-line @typescript-eslint/no-require-imports
        const { createLocalPlatform } = require("./platform") as typeof import("./platform");
        return createLocalPlatform(...args);
    },
};
