import type * as pulumi from "@pulumi/pulumi";
import { apiServerPort } from "../../base/ports";
import type { ClusterConfig } from "../../config/clusterConfig";
import { aws } from "./aws/aws";
import { hosts } from "./hosts/hosts";
import { local } from "./local/local";
import type { MachineRecords, Platform } from "./platform";
import type { PlatformDefinition } from "./platformDefinition";

/** The definition of each platform, keyed by the value of the config key `platform`. */
export const platforms: Readonly<Record<ClusterConfig["platform"], PlatformDefinition>> = { local, hosts, aws };

/** The `host:port` at which nodes reach the API server; known before any resource is created. */
export function endpointForNodes(config: ClusterConfig): string {
    return config.controlPlaneEndpoint ?? `${platforms[config.platform].endpointHost(config)}:${apiServerPort}`;
}

/** Creates the machines of the configured platform. */
export async function createPlatform(
    config: ClusterConfig,
    records: MachineRecords,
    data: pulumi.Resource,
): Promise<Platform> {
    return platforms[config.platform].create(config, endpointForNodes(config), records, data);
}
