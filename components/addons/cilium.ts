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
    /** The `host:port` at which the nodes reach the API. */
    readonly endpoint: pulumi.Output<string>;
}

/** Cilium, installed from the upstream Helm chart. A preview shows the chart's version and values. */
export class Cilium extends pulumi.ComponentResource {
    /** The installation step. Nodes cannot become Ready until this step has run. */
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
                    // NODE selects the script's lock file. Use the name of the machine that runs Helm, so that
                    // downloads on it never overlap.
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

    /**
     * Waits for the rollout of the Cilium agents, after all nodes have joined. Waiting earlier could hang after an etcd
     * restore, which brings back Node objects before their machines rejoin.
     */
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
