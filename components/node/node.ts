import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import type { Admission } from "./admission";
import { initRecord } from "../machine/initRecord";
import type { NodeArgs } from "./context";
import {
    admitValues,
    describe,
    drainValues,
    hasEtcd,
    initValues,
    joinValues,
    membershipValues,
    podNetworkValues,
    prepareValues,
    settleValues,
} from "./steps";
import { encryptionStep } from "./encryption";
import { isServedByProgram } from "./serving";
import { sysctlStep } from "./sysctls";
import { type Machine, nodeNameOf } from "../machine/machine";
import { kubeletCertificate } from "../pki/certificates";
import { type CertificateAndKey, issue } from "../pki/pki";
import { RemoteScript } from "../machine/remoteScript";
import { Script } from "../machine/script";

/** Makes a new machine fit to be a node. */
export const prepare = new Script(
    "components/node/prepare.sh",
    "download.sh",
    "first-boot.sh",
    "machine-checks.sh",
    "preflight.sh",
    "registry-mirror.sh",
    "containerd-settings.sh",
    "containerd.sh",
    "images.sh",
    "kubernetes.sh",
    "credential-provider.sh",
);
const prepareControlPlane = prepare.with(
    "pod-network.sh",
    "earlier-use.sh",
    "etcd-tools.sh",
    "api-server.sh",
    "certificate-files.sh",
    "ended-certificates.sh",
);
const prepareWorker = prepare.with("pod-network.sh", "earlier-use.sh");
const init = new Script(
    "components/node/init.sh",
    "kubeadm.sh",
    "proxy.sh",
    "kube-proxy.sh",
    "records.sh",
    "restore.sh",
);
// What only control planes need, or only those with a member of etcd, is in their scripts alone: a change of it does not
// touch the other nodes.
const admit = new Script(
    "components/node/admit.sh",
    "kubectl.sh",
    "bootstrap-token.sh",
    "drained.sh",
    "empty-node.sh",
    "turn.sh",
    "evict.sh",
    "place.sh",
);
const admitMember = admit.with("etcdctl.sh", "etcd-members.sh", "predecessors.sh", "join-turn.sh");
export const join = new Script("components/node/join.sh", "kubeadm.sh");
const joinMember = join.with("proxy.sh", "wake-kubelet.sh", "etcdctl.sh", "etcd-members.sh");
const joinControlPlane = join.with("proxy.sh", "wake-kubelet.sh");
const drain = new Script("components/node/drain.sh", "kubectl.sh", "drained.sh", "empty-node.sh", "turn.sh");
const settleWorker = new Script(
    "components/node/settle.sh",
    "download.sh",
    "registry-mirror.sh",
    "containerd-settings.sh",
    "containerd.sh",
    "images.sh",
    "kubernetes.sh",
    "kubeadm.sh",
    "kubelet.sh",
    "proxy.sh",
    "drift.sh",
);
const settleControlPlane = settleWorker.with(
    "kube-proxy.sh",
    "static-pods.sh",
    "static-pod.sh",
    "api-server.sh",
    "component-health.sh",
    "certificate-files.sh",
    "certificates.sh",
    "etcd-tools.sh",
    "timer.sh",
    "backup.sh",
    "control-plane.sh",
    "other-control-planes.sh",
    "records.sh",
);
const membership = new Script("components/node/membership.sh", "kubectl.sh", "drained.sh");

/** How the cluster is made. */
export interface InitArgs {
    /** What must be done before; or that it is made already. */
    readonly after: readonly pulumi.Resource[] | "exists";
    /** SHA-256 of the snapshot that it is made from; empty for none. */
    readonly snapshotChecksum: string;
}

/** What must be done before a prepared machine can become a node. */
export interface JoinArgs {
    /** With it nodes go without being evicted. */
    readonly evictions: pulumi.Resource;
    /** Steps on the admin machine and in the cluster. */
    readonly dependsOn: readonly pulumi.Resource[];
    /** What comes before this node may be disturbed. */
    readonly settlesAfter: readonly pulumi.Input<pulumi.Resource>[];
}

/** A machine that becomes a node. Its inputs are the node's description, which a preview shows field by field. */
export class Node extends pulumi.ComponentResource {
    readonly prepared: RemoteScript;
    /** Brings the keys for Secrets to a control plane, where there are any. */
    readonly keys: readonly pulumi.Resource[];
    /** Sets kernel parameters, where any are configured. */
    private readonly sysctls: readonly pulumi.Resource[];
    /** The steps that end a change of a running node; there once it was told to join. */
    settled?: RemoteScript;
    member?: RemoteScript;

    private readonly args: NodeArgs;

    constructor(
        private readonly name: string,
        args: NodeArgs,
        opts?: pulumi.ComponentResourceOptions,
    ) {
        super("kubeadm:index:Node", name, describe(args), opts);
        this.args = isServedByProgram(args) ? { ...args, serving: this.issueServing(args) } : args;
        const script = args.role === "worker" ? prepareWorker : prepareControlPlane;
        const values = { ...prepareValues(args), ...podNetworkValues(args) };
        this.prepared = new RemoteScript(
            `${name}-prepare`,
            { ...this.onMachine("run"), script, values, httpProxy: args.context.httpProxy, limitSeconds: 900 },
            { parent: this, dependsOn: [...args.dependsOn] },
        );
        this.keys = encryptionStep(`${name}-keys`, "read", args, { parent: this, dependsOn: this.prepared });
        this.sysctls = sysctlStep(`${name}-sysctls`, args.machine, args.context.sysctls, this.prepared, {
            parent: this,
        });
    }

    /** The record that the cluster exists: `kubeadm init` on this node, once for its origin. */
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

    /** Admits, joins and settles the node, and makes it a member in full standing. */
    join({ evictions, dependsOn, settlesAfter }: JoinArgs): void {
        const token = new random.RandomPassword(
            `${this.name}-token`,
            { length: 22, special: false, upper: false, keepers: { machine: this.args.machine.identity } },
            { parent: this },
        ).result;
        // While one is admitted to etcd that does not come, the others would wait for it. Pods have the kernel parameters from
        // their first to their last moment on the node.
        const fit = hasEtcd(this.args) ? [this.prepared] : [];
        const admitted = new RemoteScript(
            `${this.name}-admit`,
            {
                ...this.onAdmin("run"),
                onDelete: "run",
                script: hasEtcd(this.args) ? admitMember : admit,
                values: admitValues(this.args, token),
                limitSeconds: 3000,
            },
            { parent: this, dependsOn: [...dependsOn, ...fit, ...this.sysctls], deletedWith: evictions },
        );
        const joined = new RemoteScript(
            `${this.name}-join`,
            {
                ...this.onMachine("nothing"),
                script: this.joinScript,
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
                script: this.args.role === "worker" ? settleWorker : settleControlPlane,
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
    }

    /** Has a control plane write Secrets with the newest key, after the steps by which all of them can read those. */
    encrypt(after: readonly pulumi.Resource[]): RemoteScript[] {
        return encryptionStep(`${this.name}-encrypt`, "write", this.args, { parent: this, dependsOn: [...after] });
    }

    get machine(): Machine {
        return this.args.machine;
    }

    get admission(): pulumi.Output<Admission> {
        return this.args.admission;
    }

    /** The first day on which a certificate of kubeadm's ends, `2027-11-21`; empty on a worker, which has none. */
    get certificatesEnd(): pulumi.Output<string> {
        const said = this.settled?.stdout ?? pulumi.output("");
        return pulumi.unsecret(said).apply((text) => /^certificates end (\S+)$/m.exec(text)?.[1] ?? "");
    }

    private get joinScript(): Script {
        if (hasEtcd(this.args)) {
            return joinMember;
        }
        return this.args.role === "worker" ? join : joinControlPlane;
    }

    private issueServing({ machine, context: { pki, renewCertificatesBefore } }: NodeArgs): CertificateAndKey {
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
