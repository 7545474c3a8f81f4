import type * as pulumi from "@pulumi/pulumi";
import { ciliumChartFile, defaultChart } from "../../base/cilium";
import { yamlDocument } from "../../base/yamlDocument";
import type { ClusterConfig } from "../../config/clusterConfig";
import { scriptStep } from "../machine/peerScript";
import { Script } from "../machine/script";
import { ciliumValues } from "./ciliumValues";
import { builtIn, type ChartRelease } from "./releases/release";
import { ReleaseAddon, type ReleaseContext } from "./releases/releaseAddon";

const awaitCilium = new Script("components/addons/await-cilium.sh", "kubectl.sh", "pods.sh");

export interface CiliumArgs extends ReleaseContext {
    readonly config: ClusterConfig;
    /** The `host:port` at which the nodes reach the API. */
    readonly endpoint: pulumi.Output<string>;
    readonly dependsOn: readonly pulumi.Resource[];
}

/** Cilium's Helm chart. The installation does not wait for ready pods, because it runs before the nodes join. */
export function ciliumRelease(config: ClusterConfig, endpoint: string): ChartRelease {
    return {
        ...builtIn,
        kind: "chart",
        name: "cilium",
        chart: { download: ciliumChartFile(config.ciliumChart) },
        values: [ciliumValues(config, endpoint), config.ciliumValues ?? {}],
        wait: false,
        isCilium: true,
    };
}

/** Installs Cilium's Helm chart. `pulumi preview` shows the chart's version and values. */
export class Cilium extends ReleaseAddon {
    constructor(
        private readonly name: string,
        private readonly args: CiliumArgs,
        opts?: pulumi.ComponentResourceOptions,
    ) {
        const { config, endpoint, dependsOn } = args;
        const description = {
            manifest: `chart: cilium-${(config.ciliumChart ?? defaultChart).version}\n`,
            values: endpoint.apply((known) => yamlDocument(ciliumValues(config, known))),
            ciliumValues: yamlDocument(config.ciliumValues ?? {}),
        };
        const release = endpoint.apply((known) => ciliumRelease(config, known));
        super(name, { releaseName: "cilium", release, description, context: args, dependsOn }, opts);
    }

    /**
     * Waits for the rollout of the Cilium agents, after all nodes have joined. Waiting earlier could hang after an etcd
     * restore: the snapshot contains Nodes whose machines have not rejoined yet, so their agents cannot start.
     */
    awaitAgents(members: readonly pulumi.Resource[]): void {
        scriptStep(
            `${this.name}-rollout`,
            {
                connection: this.args.admin.connection,
                script: awaitCilium,
                values: { NODE: this.name, KUBECONFIG_TEXT: this.args.adminKubeconfig },
                follows: this.installed,
                limitSeconds: 6 * 3600,
                onUpdate: "run",
            },
            { parent: this, dependsOn: [...members] },
        );
    }
}
