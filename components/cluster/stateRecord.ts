import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import { LocalScript } from "../machine/localScript";
import { loginValues } from "../machine/login";
import { type Admin, isMachine } from "../machine/peers";
import { PeerScript } from "../machine/peerScript";
import { overSsh } from "../machine/overSsh";
import { storedInput } from "../machine/receipts";
import type { Values } from "../machine/remoteScript";
import { Script } from "../machine/script";
import type { Fingerprints } from "../pki/fingerprints";

const recordState = new Script("components/cluster/record-state.sh", "kubectl.sh", "kubectl-once.sh", "state.sh");

/** Identifies a version of the stack's configuration by a counter and a hash. */
export interface StateVersion {
    /** A counter that increases with each `pulumi up` that changes the stack's configuration. */
    readonly serial: number;
    readonly digest: string;
}

export interface StateRecordArgs {
    readonly serial: number;
    readonly digest: pulumi.Output<string>;
    /** The claim of this update, and those that it follows; see changes/claims.ts. */
    readonly claim: pulumi.Output<string>;
    readonly follows: readonly string[];
    readonly format: number;
    readonly keys: pulumi.Output<Fingerprints>;
    readonly deletionProtection: boolean;
    readonly admin: Admin;
    readonly kubeconfig: pulumi.Output<string>;
    /** The resources to wait for before writing the ConfigMap: all other resources of the cluster. */
    readonly after: readonly pulumi.Resource[];
}

/**
 * Records in a ConfigMap which Pulumi state manages the cluster (ADR 29). This resource depends on the whole cluster,
 * so it is updated last and destroyed first. Setting `protect` on it therefore stops a destroy before anything is
 * deleted.
 */
export class StateRecord extends pulumi.ComponentResource {
    /** Whether the Pulumi state has the serial. False if Pulumi skipped that, for example because of `--target`. */
    readonly isCurrent: Promise<boolean>;
    /**
     * A resource that is created after the rest of the cluster and is never replaced.
     * The `kubeconfig` output depends only on this resource, because replacing a dependency could make Pulumi replace
     * the user's Kubernetes provider too.
     */
    readonly anchor: pulumi.Resource;

    constructor(name: string, args: StateRecordArgs, opts: pulumi.ComponentResourceOptions) {
        const { serial, digest, deletionProtection } = args;
        super("kubeadm:index:StateRecord", name, { deletionProtection }, opts);

        const id = new random.RandomId(`${name}-id`, { byteLength: 8 }, { parent: this });
        // Save `serial` in the Pulumi state before writing it to the cluster. In the opposite order, an interruption
        // would make the Pulumi state look outdated, and the next update would be refused.
        const revision = new pulumi.Stash(
            `${name}-revision`,
            { input: { serial, digest } },
            { parent: this, dependsOn: [...args.after], hideDiffs: ["input"] },
        );
        const stored = storedInput<StateVersion>(revision);
        const version = pulumi.output(stored).apply((known) => pulumi.output(known ?? { serial, digest }));
        recordStep(`${name}-record`, args.admin, recordValues(args, id.hex, version), {
            parent: this,
            dependsOn: [revision],
            ...(deletionProtection ? { protect: true } : {}),
        });
        this.anchor = revision;
        this.isCurrent = stored.then((known) => known?.serial === serial);
        this.registerOutputs();
    }
}

/** Deleting the step succeeds if no machine answers, so that a lost cluster can be destroyed. */
function recordStep(name: string, admin: Admin, values: Values, opts: pulumi.CustomResourceOptions): pulumi.Resource {
    if (!isMachine(admin)) {
        const step = { connection: admin.connection, script: recordState, values, limitSeconds: 900 };
        return new PeerScript(name, { ...step, onUpdate: "run", onDelete: "run", deleteIsOptional: true }, opts);
    }
    const REMOTE_SCRIPT = pulumi.output(values).apply((known) => recordState.pack(known));
    const outer = { NODE: admin.name, REMOTE_SCRIPT, ...loginValues(admin.connection) };
    return new LocalScript(name, { script: overSsh, values: outer, triggers: [], onUpdate: "run" }, opts);
}

function recordValues(
    { admin, format, keys, kubeconfig, claim, follows }: StateRecordArgs,
    stackId: pulumi.Output<string>,
    revision: pulumi.Output<StateVersion>,
): Values {
    return {
        NODE: admin.name,
        SERIAL: revision.serial,
        DIGEST: revision.digest,
        CLAIMS: claim.apply((own) => (follows.length === 0 ? [] : [...follows, own])),
        MANIFEST: pulumi.all([stackId, revision, keys, claim]).apply(([id, { serial, digest }, fingerprints, own]) =>
            JSON.stringify({
                apiVersion: "v1",
                kind: "ConfigMap",
                metadata: { name: "pulumi-kubeadm-state", namespace: "kube-system" },
                data: {
                    "stack-id": id,
                    serial: String(serial),
                    digest,
                    claim: own,
                    format: String(format),
                    ...fingerprints,
                },
            }),
        ),
        KUBECONFIG_TEXT: kubeconfig,
    };
}
