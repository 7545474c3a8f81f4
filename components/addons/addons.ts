import * as pulumi from "@pulumi/pulumi";
import { overrideImages, type Overrides } from "../../base/overrides";
import type { Admin } from "../machine/peers";
import { type ScriptStep, scriptStep } from "../machine/peerScript";
import { Script } from "../machine/script";

const applyAddon = new Script("components/addons/apply-addon.sh", "kubectl.sh", "edits.sh", "addon.sh");
const removeAddon = new Script("components/addons/remove-addon.sh", "kubectl.sh");

export interface AddonArgs {
    /** The YAML for `kubectl apply`. */
    readonly manifest: string;
    /** Whether to delete the manifest's objects instead of applying them. @default false */
    readonly isRemoved?: boolean;
    readonly software: Overrides | undefined;
    readonly admin: Admin;
    readonly adminKubeconfig: pulumi.Output<string>;
    /**
     * Identifies the etcd snapshot that the cluster was last restored from; empty if it was never restored. When this
     * value changes, the manifest is applied again.
     */
    readonly origin: string;
    readonly dependsOn: readonly pulumi.Resource[];
}

/** A manifest that is applied to the cluster, and applied again when it changes. A preview shows its text. */
export class Addon extends pulumi.ComponentResource {
    readonly applied: ScriptStep;

    constructor(name: string, args: AddonArgs, opts?: pulumi.ComponentResourceOptions) {
        const isRemoved = args.isRemoved === true;
        const manifest = overrideImages(args.manifest, args.software);
        super("kubeadm:index:Addon", name, { manifest: isRemoved ? "" : manifest }, opts);

        this.applied = scriptStep(
            `${name}-apply`,
            {
                connection: args.admin.connection,
                identity: args.origin,
                script: isRemoved ? removeAddon : applyAddon,
                values: { NODE: name, MANIFEST: manifest, KUBECONFIG_TEXT: args.adminKubeconfig },
                limitSeconds: 600,
                onUpdate: "run",
            },
            { parent: this, dependsOn: [...args.dependsOn] },
        );
        this.registerOutputs();
    }
}
