import { createHash, createHmac } from "node:crypto";
import * as pulumi from "@pulumi/pulumi";
import type { PinnedFile } from "../../../base/addonSoftware";
import { resolveKnown } from "../../../base/resolveOutputs";
import { withoutDependencies } from "../../../base/withoutDependencies";
import { multiDocument, yamlDocument } from "../../../base/yamlDocument";
import { ProgramStep } from "../../machine/programStep";
import { StepServer } from "../../machine/stepServer";
import type { Pki } from "../../pki/pki";
import { type AdminAccess, adminClient, type AdminClient } from "./adminClient";
import type { KubernetesObject } from "./objects";
import { installRelease } from "./operations";
import type { Release } from "./release";

export interface ReleaseContext extends AdminAccess {
    readonly pki: Pick<Pki, "caCertHash" | "encryptionSeed">;
    /** Identifies the snapshot that the cluster was last restored from; empty if it was never restored. */
    readonly origin: string;
}

export interface ReleaseAddonArgs {
    readonly releaseName: string;
    readonly release: Release | pulumi.Output<Release>;
    /**
     * Whether the addon ships with pulumi-kubeadm. `npm run status` reports manual edits only for built-in addons,
     * because the user's own charts and manifests may also be managed by a GitOps tool.
     */
    readonly builtIn?: boolean;
    /** What `pulumi preview` shows as this addon's inputs. @default a YAML description of the chart or manifests */
    readonly description?: pulumi.Inputs;
    readonly context: ReleaseContext;
    readonly dependsOn: readonly pulumi.Resource[];
}

/**
 * An addon installed from a Helm chart or from manifests. `installed` is the Pulumi resource that installs it. That
 * resource's `stdout` output lists the addon's Kubernetes objects as JSON, for `npm run status` and `npm run repair`.
 */
export class ReleaseAddon extends pulumi.ComponentResource {
    readonly installed: ProgramStep;

    constructor(name: string, args: ReleaseAddonArgs, opts?: pulumi.ComponentResourceOptions) {
        const { releaseName, context, dependsOn } = args;
        // Serialize the release to a JSON string. Pulumi searches plain objects for nested Outputs, and would copy
        // every object of a large manifest to do so.
        const release = withoutDependencies(
            pulumi.Output.isInstance(args.release)
                ? args.release.apply((known) => JSON.stringify(known))
                : JSON.stringify(args.release),
        );
        const parse = (json: string): Release => JSON.parse(json) as Release;
        super(
            "kubeadm:index:Addon",
            name,
            args.description ?? { manifest: release.apply((json) => describe(parse(json))), builtIn: args.builtIn },
            opts,
        );

        // Use an HMAC instead of a plain hash, because the input contains secrets.
        const revision = pulumi
            .all([withoutDependencies(context.pki.encryptionSeed), release])
            .apply(([seed, json]) => createHmac("sha256", seed).update(json).digest("hex").slice(0, 12));
        this.installed = releaseStep(
            `${name}-install`,
            { subject: releaseName, context, revision: pulumi.unsecret(revision) },
            async (client) => JSON.stringify(await installRelease(parse(await resolveKnown(release)), client)),
            { parent: this, dependsOn: [...dependsOn] },
        );
        this.registerOutputs();
    }
}

/**
 * Declares a Pulumi resource that installs or removes addons by calling the `run` callback during `pulumi up`. The
 * callback is called again when `revision` changes, and after an etcd restore.
 */
export function releaseStep(
    name: string,
    {
        subject,
        context,
        revision,
    }: { readonly subject: string; readonly context: ReleaseContext; readonly revision: pulumi.Input<string> },
    run: (client: AdminClient) => Promise<string>,
    opts: pulumi.CustomResourceOptions & { readonly parent: pulumi.Resource },
): ProgramStep {
    return new ProgramStep(
        name,
        {
            server: new StepServer(pulumi.interpolate`${context.pki.caCertHash} ${name}`),
            triggers: [context.origin],
            stdin: revision,
            reads: [context.admin.connection, context.adminKubeconfig],
            logging: "stderr",
            run: (signal) => run(adminClient(subject, context, opts.parent, signal)),
        },
        { ...opts, replaceOnChanges: ["stdin"], deleteBeforeReplace: true },
    );
}

/**
 * If a manifest exceeds this many characters, previews show its checksum instead of its text. That keeps the Pulumi
 * state small, which matters because Pulumi rewrites it after every resource operation.
 */
const longestDescription = 50_000;

/** Describes a chart or a set of manifests as YAML for `pulumi preview`. Secrets are left out. */
export function describe(release: Release): string {
    const { namespace } = release;
    const sourceOf = ({ path, sha256 }: PinnedFile): object => ({ url: `https://${path}`, sha256 });
    if (release.kind === "chart") {
        const { chart, values } = release;
        const source =
            "download" in chart ? sourceOf(chart.download) : { sha256: checksum(Buffer.from(chart.base64, "base64")) };
        return multiDocument(yamlDocument({ ...source, namespace }), ...values.map(yamlDocument));
    }
    const text = multiDocument(...release.objects.map(withoutSecretData).map(yamlDocument));
    const head = { namespace, downloads: release.downloads.map(sourceOf), overrides: release.overrides };
    return multiDocument(yamlDocument(head), text.length > longestDescription ? `sha256: ${checksum(text)}\n` : text);
}

function withoutSecretData(object: KubernetesObject): KubernetesObject {
    const {
        apiVersion,
        kind,
        metadata: { name, namespace },
        data,
        stringData,
    } = object;
    // Omit a Secret's annotations as well as its values, because last-applied-configuration may contain the values.
    return kind === "Secret"
        ? {
              apiVersion,
              kind,
              metadata: { name, namespace },
              keys: Object.keys({ ...data, ...(stringData as object | undefined) }),
          }
        : object;
}

function checksum(content: string | Buffer): string {
    return createHash("sha256").update(content).digest("hex");
}
