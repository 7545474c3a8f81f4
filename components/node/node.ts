import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import { initRecord } from "../machine/initRecord";
import type { NodeArgs } from "./context";
import {
    admitValues,
    drainValues,
    hasEtcd,
    initValues,
    joinValues,
    membershipValues,
    podNetworkValues,
    prepareValues,
    settleValues,
} from "./steps";
import { describeControlPlane } from "./description";
import { encryptionStep } from "./encryption";
import { needsServingCertificate } from "./serving";
import { sysctlStep } from "./sysctls";
import { type Machine, nodeNameOf } from "../machine/machine";
import { kubeletCertificate } from "../pki/certificates";
import { type CertificateAndKey, issue } from "../pki/pki";
import { RemoteScript } from "../machine/remoteScript";
import {
    admit,
    admitMember,
    drain,
    init,
    joinControlPlane,
    joinMember,
    membership,
    prepareScript,
    settleScript,
} from "./scripts";

/** The arguments of `Node.initializeCluster`, which runs `kubeadm init`. */
export interface InitArgs {
    /** The resources that `kubeadm init` waits for, or "exists" if the cluster was already created. */
    readonly after: readonly pulumi.Resource[] | "exists";
    /** SHA-256 of the snapshot to restore; empty if there is none. */
    readonly snapshotChecksum: string;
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

/** A control plane node. Its settings are registered as component inputs, so that a preview shows which ones change. */
export class Node extends pulumi.ComponentResource {
    readonly prepared: RemoteScript;
    /** The resources that give this node the keys for encrypting Secrets. Empty if encryption is off. */
    readonly keys: readonly pulumi.Resource[];
    /** The resources that set kernel parameters; empty if none are configured. */
    readonly sysctls: readonly pulumi.Resource[];
    /** The resource that runs settle.sh, which applies the node's configuration. Set by `join()`. */
    settled?: RemoteScript;
    /** The last step of a join or an update, which waits until this node is a Ready cluster member. Set by `join()`. */
    member?: RemoteScript;

    private readonly args: NodeArgs;

    constructor(
        private readonly name: string,
        args: NodeArgs,
        opts?: pulumi.ComponentResourceOptions,
    ) {
        super("kubeadm:index:Node", name, describeControlPlane(args), opts);
        this.args = needsServingCertificate(args) ? { ...args, serving: this.issueServingCertificate(args) } : args;
        const values = { ...prepareValues(args), ...podNetworkValues(args) };
        this.prepared = new RemoteScript(
            `${name}-prepare`,
            {
                ...this.onMachine("run"),
                script: prepareScript(args),
                values,
                httpProxy: args.context.httpProxy,
                limitSeconds: 900,
            },
            { parent: this, dependsOn: [...args.dependsOn] },
        );
        this.keys = encryptionStep(`${name}-keys`, "read", args, { parent: this, dependsOn: this.prepared });
        this.sysctls = sysctlStep(`${name}-sysctls`, args.machine, args.context.sysctls, this.prepared, {
            parent: this,
        });
    }

    /**
     * Runs `kubeadm init` on this node, once for a new cluster and once for each snapshot restore. The presence of the
     * returned resource in the Pulumi state shows that the cluster exists.
     */
    initializeCluster(
        name: string,
        { after, snapshotChecksum }: InitArgs,
        opts: pulumi.CustomResourceOptions,
    ): RemoteScript {
        const { context, machine } = this.args;
        const { admin, origin } = context;
        const values = initValues(this.args, snapshotChecksum);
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
    join({ removalMarker, dependsOn, settlesAfter }: JoinArgs): RemoteScript {
        const token = new random.RandomPassword(
            `${this.name}-token`,
            { length: 22, special: false, upper: false, keepers: { machine: this.args.machine.identity } },
            { parent: this },
        ).result;
        // With stacked etcd, a control plane that has a bootstrap token blocks other joins until it has joined.
        // So prepare the machine before creating its token, in case the preparation fails.
        const preparation = hasEtcd(this.args) ? [this.prepared] : [];
        // Creates the bootstrap token. Deleting this resource drains and removes the node.
        const admitted = new RemoteScript(
            `${this.name}-admit`,
            {
                ...this.onAdmin("run"),
                onDelete: "run",
                script: hasEtcd(this.args) ? admitMember : admit,
                values: admitValues(this.args, token),
                limitSeconds: 3000,
            },
            // The sysctls must be set before the first pod starts, and reverted only after the drain.
            { parent: this, dependsOn: [...dependsOn, ...preparation, ...this.sysctls], deletedWith: removalMarker },
        );
        const joined = new RemoteScript(
            `${this.name}-join`,
            {
                ...this.onMachine("nothing"),
                script: hasEtcd(this.args) ? joinMember : joinControlPlane,
                values: joinValues(this.args, token),
                limitSeconds: 1500,
            },
            { parent: this, dependsOn: [this.prepared, ...this.keys, admitted] },
        );
        const drained = new RemoteScript(
            `${this.name}-drain`,
            {
                ...this.onAdmin("run"),
                script: drain,
                values: drainValues(this.args),
                limitSeconds: 3000,
            },
            { parent: this, dependsOn: [joined, ...settlesAfter] },
        );
        this.settled = new RemoteScript(
            `${this.name}-settle`,
            {
                ...this.onMachine("run"),
                script: settleScript(this.args),
                values: settleValues(this.args),
                httpProxy: this.args.context.httpProxy,
                limitSeconds: 3000,
            },
            { parent: this, dependsOn: drained },
        );
        this.member = new RemoteScript(
            `${this.name}-membership`,
            {
                ...this.onAdmin("run"),
                follows: this.settled,
                script: membership,
                values: membershipValues(this.args, token),
                limitSeconds: 900,
            },
            { parent: this, dependsOn: this.settled },
        );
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

    private onMachine(onUpdate: "run" | "nothing") {
        const { connection, identity, surges = false } = this.args.machine;
        return { connection, identity, surges, onUpdate };
    }

    private onAdmin(onUpdate: "run" | "nothing") {
        const { identity, surges = false } = this.args.machine;
        return { connection: this.args.context.admin.connection, identity, surges, onUpdate };
    }
}
