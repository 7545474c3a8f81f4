import { admin, loadBalancer, secondLoadBalancer } from "../../../base/machinesInFront";
import type { PlatformDefinition } from "../platformDefinition";
import { hostsChanges, hostsFacts } from "./facts";
import { endpointMachine, hostRules } from "./rules";

/** Implements `platform: hosts`, which builds the cluster on existing machines over SSH. */
export const hosts: PlatformDefinition = {
    machinesInFront: ({ hosts: given }) => [loadBalancer, secondLoadBalancer, admin].filter((name) => name in given),
    sizeKey: "hosts",
    surges: false,
    clears: true,
    autoscales: false,
    nodeNameSuffix: 0,
    defaults: {},
    rules: hostRules,
    endpointHost: (config) => config.virtualAddress ?? config.hosts[endpointMachine(config)]?.address ?? "",
    facts: hostsFacts,
    changes: hostsChanges,
    assignHosts: () => ({}),
    create: (...args) => {
        // Loaded lazily, so that code which only reads the configuration does not load provider SDKs.
        // eslint-disable-next-line @typescript-eslint/no-require-imports
        const { createHostsPlatform } = require("./platform") as typeof import("./platform");
        return createHostsPlatform(...args);
    },
};
