import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import { initRecord } from "../machine/initRecord";
import type { NodeArgs } from "./context";
import { hasEtcd, initValues } from "./steps";
import { describeControlPlane } from "./description";
import { encryptionStep } from "./encryption";
import { needsServingCertificate } from "./serving";
import { type Machine, nodeNameOf } from "../machine/machine";
import { kubeletCertificate } from "../pki/certificates";
import { type CertificateAndKey, issue } from "../pki/pki";
import { type ScriptStep, scriptStep } from "../machine/peerScript";
import type { RemoteScript, RemoteScriptArgs } from "../machine/remoteScript";
import { reversibleSteps, runOf } from "./runStep";
import { init } from "./scripts";
import { admit, join, type NodeStep, prepare, settle, stepsOf } from "./stepList";

/** The arguments of `Node.initializeCluster`, which runs `kubeadm init`. */
export interface InitArgs {
    /** The resources that `kubeadm init` waits for, or "exists" if the cluster was already created. */
    readonly after: readonly pulumi.Resource[] | "exists";
    /** SHA-256 of the snapshot to restore; empty if there is none. */
    readonly snapshotChecksum: string;
    /** The claim of the update that restores the snapshot. */
    readonly claim?: pulumi.Input<string> | undefined;
}

/** The Pulumi dependencies of the resources that join a machine to the cluster. */
export interface JoinArgs {
    /** Pass as `deletedWith`, so that Pulumi skips draining and removing the old node during an etcd restore. */
    readonly removalMarker: pulumi.Resource;
    /** The cluster-wide steps, such as `kubeadm init`, that must complete before the node joins. */
    readonly dependsOn: readonly pulumi.Resource[];
    /** The resources that must complete before this node may be drained or reconfigured. */
    readonly settlesAfter: readonly pulumi.Input<pulumi.Resource>[];
}

interface StepOptions extends Partial<Pick<RemoteScriptArgs, "follows" | "onUpdate" | "onDelete">> {
    readonly token?: pulumi.Output<string>;
}

/** A control plane node. Its settings are registered as component inputs, so that a preview shows which ones change. */
export class Node extends pulumi.ComponentResource {
    readonly prepared: ScriptStep;
    /** The resources that give this node the keys for encrypting Secrets. Empty if encryption is off. */
    readonly keys: readonly pulumi.Resource[];
    /** The resources of the steps between prepare.sh and the join, such as those that set kernel parameters. */
    readonly afterPrepare: readonly pulumi.Resource[];
    /** The resource that runs settle.sh, which applies the node's configuration. Set by `join()`. */
    settled?: ScriptStep;
    /** The last step of a join or an update, which waits until this node is a Ready cluster member. Set by `join()`. */
    member?: ScriptStep;

    private readonly args: NodeArgs;

    constructor(
        private readonly name: string,
        args: NodeArgs,
        opts?: pulumi.ComponentResourceOptions,
    ) {
        super("kubeadm:index:Node", name, describeControlPlane(args), opts);
        this.args = needsServingCertificate(args) ? { ...args, serving: this.issueServingCertificate(args) } : args;
        this.prepared = this.declare(prepare, {}, { dependsOn: [...args.dependsOn] });
        this.keys = encryptionStep(`${name}-keys`, "read", args, { parent: this, dependsOn: this.prepared });
        const following: pulumi.Resource[] = reversibleSteps(args, this.prepared, this);
        for (const step of stepsOf("prepare", args).filter((each) => each !== prepare && each.isReversible !== true)) {
            following.push(this.declare(step, { follows: this.prepared }, { dependsOn: [...following] }));
        }
        this.afterPrepare = following;
    }

    /**
     * Runs `kubeadm init` on this node, once for a new cluster and once for each snapshot restore. The presence of the
     * returned resource in the Pulumi state shows that the cluster exists.
     */
    initializeCluster(
        name: string,
        { after, snapshotChecksum, claim = "" }: InitArgs,
        opts: pulumi.CustomResourceOptions,
    ): RemoteScript {
        const { context, machine } = this.args;
        const { admin, origin } = context;
        const values = { ...initValues(this.args, snapshotChecksum), CLAIM: snapshotChecksum === "" ? "" : claim };
        return initRecord(
            name,
            { what: "the cluster", machine, admin, after, origin, script: init, values, limitSeconds: 1500 },
            opts,
        );
    }

    /**
     * Declares the resources that create the bootstrap token, join the node, reconcile its configuration and wait until
     * it is Ready. Returns the resource that runs `kubeadm join`.
     */
    join({ removalMarker, dependsOn, settlesAfter }: JoinArgs): ScriptStep {
        const token = new random.RandomPassword(
            `${this.name}-token`,
            { length: 22, special: false, upper: false, keepers: { machine: this.args.machine.identity } },
            { parent: this },
        ).result;
        // With stacked etcd, a control plane that has a bootstrap token blocks other joins until it has joined.
        // So prepare the machine before creating its token, in case the preparation fails.
        const preparation = hasEtcd(this.args) ? [this.prepared] : [];
        const admitted = this.declare(
            admit,
            { token, onDelete: "run" },
            // The sysctls must be set before the first pod starts, and reverted only after the drain.
            { dependsOn: [...dependsOn, ...preparation, ...this.afterPrepare], deletedWith: removalMarker },
        );
        const joined = this.declare(
            join,
            { token, onUpdate: "nothing" },
            { dependsOn: [this.prepared, ...this.keys, admitted] },
        );
        let last = joined;
        for (const step of stepsOf("reconfigure", this.args)) {
            last = this.declare(step, {}, { dependsOn: last === joined ? [joined, ...settlesAfter] : last });
            if (step === settle) {
                this.settled = last;
            }
        }
        for (const step of stepsOf("finish", this.args)) {
            last = this.declare(step, { token, follows: last }, { dependsOn: last });
        }
        this.member = last;
        this.registerOutputs();
        return joined;
    }

    /**
     * Makes this control plane encrypt Secrets with the newest key. It first waits for the resources in `after`, which
     * distribute that key to all API servers.
     */
    encrypt(after: readonly pulumi.Resource[]): RemoteScript[] {
        return encryptionStep(`${this.name}-encrypt`, "write", this.args, { parent: this, dependsOn: [...after] });
    }

    get machine(): Machine {
        return this.args.machine;
    }

    /** The earliest expiry date of the node's kubeadm certificates, such as `2027-11-21`. */
    get certificatesEnd(): pulumi.Output<string> {
        const stdout = this.settled?.stdout ?? pulumi.output("");
        return pulumi.unsecret(stdout).apply((text) => /^certificates end (\S+)$/m.exec(text)?.[1] ?? "");
    }

    private issueServingCertificate({
        machine,
        context: { pki, renewCertificatesBefore },
    }: NodeArgs): CertificateAndKey {
        const certificate = kubeletCertificate(nodeNameOf(machine), renewCertificatesBefore);
        return issue(`${this.name}-kubelet`, pki.ca("kubernetes"), certificate, this, machine.address);
    }

    private declare(step: NodeStep, { token, ...more }: StepOptions, opts: pulumi.CustomResourceOptions): ScriptStep {
        const { identity, surges = false } = this.args.machine;
        return scriptStep(
            `${this.name}-${step.name}`,
            { ...runOf(step, this.args, token), identity, surges, onUpdate: "run", ...more },
            { ...opts, parent: this },
        );
    }
}
