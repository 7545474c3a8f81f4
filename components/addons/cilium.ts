import * as pulumi from "@pulumi/pulumi";
import { ciliumDownloads, defaultChart } from "../../base/cilium";
import { yamlDocument } from "../../base/yamlDocument";
import type { ClusterConfig } from "../../config/clusterConfig";
import { type Downloads, downloadValues } from "../machine/downloads";
import { RemoteScript } from "../machine/remoteScript";
import { Script } from "../machine/script";
import type { AddonArgs } from "./addons";
import { ciliumValues } from "./ciliumValues";

const installCilium = new Script("components/addons/install-cilium.sh", "kubectl.sh", "download.sh");
const awaitCilium = new Script("components/addons/await-cilium.sh", "kubectl.sh", "pods.sh");

export interface CiliumArgs extends Omit<AddonArgs, "manifest" | "isRemoved">, Downloads {
    readonly config: ClusterConfig;
    /** `host:port` of the API server, for nodes. */
    readonly endpoint: pulumi.Output<string>;
}

/** Cilium as a release of its own Helm chart. A preview shows the chart's version and its values. */
export class Cilium extends pulumi.ComponentResource {
    /** The step that nodes need to get Ready. */
    readonly installed: RemoteScript;

    constructor(
        private readonly name: string,
        private readonly args: CiliumArgs,
        opts?: pulumi.ComponentResourceOptions,
    ) {
        const { config, admin } = args;
        const { ciliumChart: chart = defaultChart } = config;
        const values = args.endpoint.apply((endpoint) => yamlDocument(ciliumValues(config, endpoint)));
        const configured = yamlDocument(config.ciliumValues ?? {});
        const manifest = `chart: cilium-${chart.version}\n`;
        super("kubeadm:index:Addon", name, { manifest, values, ciliumValues: configured }, opts);

        this.installed = new RemoteScript(
            `${name}-install`,
            {
                connection: admin.connection,
                identity: args.origin,
                script: installCilium,
                values: {
                    // Downloads of a machine share its lock.
                    NODE: admin.name,
                    VALUES: values,
                    CONFIGURED_VALUES: configured,
                    KUBECONFIG_TEXT: args.adminKubeconfig,
                    ...downloadValues({ ...args, downloads: ciliumDownloads(chart) }),
                },
                httpProxy: args.httpProxy,
                limitSeconds: 900,
                onUpdate: "run",
            },
            { parent: this, dependsOn: [...args.dependsOn] },
        );
        this.registerOutputs();
    }

    /** After all nodes are members: a restored cluster has Nodes whose machines have yet to join. */
    awaitAgents(members: readonly pulumi.Resource[]): void {
        new RemoteScript(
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
