import * as pulumi from "@pulumi/pulumi";
import { overrideImages } from "../../base/overrides";
import type { AddonArgs } from "./addons";
import {
    metricsApi,
    metricsServerManifest,
    type MetricsServerManifestArgs,
    metricsService,
} from "./metricsServerManifest";
import { type ScriptStep, scriptStep } from "../machine/peerScript";
import { Script } from "../machine/script";

const script = new Script("components/addons/metrics-server.sh", "kubectl.sh", "pods.sh", "edits.sh", "addon.sh");

export interface MetricsServerArgs extends Omit<AddonArgs, "manifest">, MetricsServerManifestArgs {
    /** Pulumi resources that complete once every node has joined and is Ready. */
    readonly members: readonly pulumi.Resource[];
}

/**
 * Installs metrics-server, which `kubectl top` and HorizontalPodAutoscalers need. In a new cluster, it starts while the
 * nodes are still joining. The APIService is registered later, once metrics are available, so that API discovery does
 * not fail in the meantime.
 */
export class MetricsServer extends pulumi.ComponentResource {
    readonly applied: ScriptStep;

    constructor(name: string, args: MetricsServerArgs, opts?: pulumi.ComponentResourceOptions) {
        const { admin, adminKubeconfig, origin, isRemoved = false } = args;
        const manifest = overrideImages(metricsServerManifest(args), args.software);
        super("kubeadm:index:Addon", name, { manifest: isRemoved ? "" : manifest }, opts);

        const step = (action: "start" | "serve" | "remove", dependsOn: readonly pulumi.Resource[]) =>
            scriptStep(
                `${name}-${action}`,
                {
                    connection: admin.connection,
                    identity: origin,
                    script,
                    values: {
                        NODE: name,
                        DO: action,
                        MANIFEST: manifest,
                        API: metricsApi,
                        SERVICE: metricsService,
                        KUBECONFIG_TEXT: adminKubeconfig,
                    },
                    limitSeconds: 600,
                    onUpdate: "run",
                },
                { parent: this, dependsOn: [...dependsOn] },
            );
        this.applied = step(isRemoved ? "remove" : "start", args.dependsOn);
        if (!isRemoved) {
            step("serve", [this.applied, ...args.members]);
        }
        this.registerOutputs();
    }
}
