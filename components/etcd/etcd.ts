import * as pulumi from "@pulumi/pulumi";
import type { Snapshot } from "./snapshotFile";
import { installOnAdmin } from "../machine/installOnAdmin";
import { etcdCertificates } from "../pki/certificates";
import {
    admitValues,
    clientUrls,
    describe,
    type EtcdContext,
    initValues,
    joinValues,
    type MemberArgs,
    type MemberCertificates,
    prepareValues,
    settleValues,
} from "./steps";
import { initRecord } from "../machine/initRecord";
import { issue } from "../pki/pki";
import { type Machine, resourceNameOf } from "../machine/machine";
import { avoiding, isMachine, peersOf, type Target } from "../machine/peers";
import { scriptStep } from "../machine/peerScript";
import { RemoteScript, type RemoteScriptArgs } from "../machine/remoteScript";
import { Script } from "../machine/script";
import { sendSnapshot } from "./sendSnapshot";

const installEtcdctl = new Script(
    "components/etcd/install-etcdctl.sh",
    "download.sh",
    "first-boot.sh",
    "etcd-tools.sh",
);
const prepare = new Script(
    "components/etcd/etcd-prepare.sh",
    "download.sh",
    "first-boot.sh",
    "machine-checks.sh",
    "etcd-tools.sh",
    "etcd-files.sh",
    "etcd-service.sh",
);
const init = new Script(
    "components/etcd/etcd-init.sh",
    "restore.sh",
    "etcd-client.sh",
    "etcd-members.sh",
    "etcd-service.sh",
);
const admit = new Script(
    "components/etcd/etcd-admit.sh",
    "etcd-client.sh",
    "etcd-admin.sh",
    "etcd-members.sh",
    "etcd-turn.sh",
);
const join = new Script("components/etcd/etcd-join.sh", "etcd-client.sh", "etcd-members.sh", "etcd-service.sh");
const settle = new Script(
    "components/etcd/etcd-settle.sh",
    "download.sh",
    "etcd-tools.sh",
    "etcd-files.sh",
    "etcd-client.sh",
    "etcd-members.sh",
    "etcd-turn.sh",
    "etcd-service.sh",
    "timer.sh",
    "backup.sh",
    "drift.sh",
    "edits.sh",
);

export interface EtcdArgs {
    /** The machines, each of which runs one etcd member. */
    readonly machines: readonly Machine[];
    readonly context: EtcdContext;
    /** Whether an earlier `pulumi up` has finished creating this etcd cluster. */
    readonly exists: boolean;
    /**
     * A placeholder resource that Pulumi deletes when a snapshot restore discards the old etcd cluster. The resources
     * that remove etcd members name it in `deletedWith`, so Pulumi skips their delete scripts during a restore.
     */
    readonly removalMarker: pulumi.Resource;
    /** The name of the Pulumi resource that copies the snapshot to the machine during a restore. */
    readonly snapshotName: string;
    readonly snapshot: Snapshot;
}

/** External etcd. The first machine bootstraps the etcd cluster; all others, and every replacement, join it. */
export class Etcd extends pulumi.ComponentResource {
    private readonly members: readonly EtcdMember[];

    constructor(
        name: string,
        private readonly args: EtcdArgs,
        opts?: pulumi.ComponentResourceOptions,
    ) {
        super("kubeadm:index:Etcd", name, {}, opts);
        const { machines, context } = args;

        const all = { size: machines.length, endpoints: clientUrls(machines), context };
        this.members = machines.map(
            (machine) => new EtcdMember(resourceNameOf(machine), { machine, ...all }, { parent: this }),
        );
        const [first] = this.members;
        if (first === undefined) {
            throw new pulumi.ResourceError("external etcd has no machines", this);
        }
        const etcdctl = installOnAdmin(`${name}-etcdctl`, installEtcdctl, context, { parent: this });
        const made = first.initializeEtcd(`${name}-init`, args, this);
        // Without an admin machine, the members run etcdctl, because etcd is created before any control plane.
        const target = isMachine(context.admin) ? context.admin.connection : peersOf(machines);
        for (const member of this.members) {
            member.join(target, [made, ...etcdctl], args.removalMarker);
        }
        this.registerOutputs();
    }

    /** Depend on these resources to wait until all etcd members have joined and become voters. */
    get joined(): readonly pulumi.Resource[] {
        return this.members.flatMap(({ joined }) => joined ?? []);
    }

    /** Reconciles all members with the configuration, one at a time if etcd is already running. */
    settle(after: readonly pulumi.Resource[]): readonly pulumi.Resource[] {
        const settled: pulumi.Resource[] = [];
        for (const member of this.members) {
            settled.push(member.settle(this.args.exists ? [...after, ...settled.slice(-1)] : after));
        }
        return settled;
    }
}

/** One member of external etcd. Its settings are registered as Pulumi inputs, so that previews show changes to them. */
class EtcdMember extends pulumi.ComponentResource {
    joined?: RemoteScript;
    private readonly certificates: MemberCertificates;
    private readonly prepared: RemoteScript;

    constructor(
        private readonly name: string,
        private readonly args: MemberArgs,
        opts: pulumi.ComponentResourceOptions,
    ) {
        super("kubeadm:index:EtcdMember", name, describe(args), opts);
        const { machine, context } = args;
        const ca = context.pki.ca("etcd");
        const certificate = etcdCertificates(context.renewCertificatesBefore).member(
            machine.name,
            context.clusterConfiguration.etcdCertSANs,
        );
        this.certificates = {
            server: issue(`${name}-server`, ca, certificate, this, machine.address),
            peer: issue(`${name}-peer`, ca, certificate, this, machine.address),
        };
        this.prepared = this.onMachine("prepare", prepare, prepareValues(args, this.certificates), "run", []);
    }

    /** Declares the resource that bootstraps a new etcd cluster on this member. Later updates do not rerun it. */
    initializeEtcd(name: string, { exists, snapshotName, snapshot }: EtcdArgs, parent: Etcd): RemoteScript {
        const { machine, context } = this.args;
        const { admin, origin } = context;
        const sent = sendSnapshot(snapshotName, machine, { origin, snapshot }, { parent, dependsOn: this.prepared });
        const after = exists ? "exists" : [this.prepared, ...sent];
        const values = initValues(this.args, snapshot.checksum);
        return initRecord(
            name,
            { what: "etcd", machine, admin, after, origin, script: init, values, limitSeconds: 900 },
            { parent },
        );
    }

    /** Adds the machine to the etcd cluster and starts etcd on it. */
    join(target: Target, after: readonly pulumi.Resource[], removalMarker: pulumi.Resource): void {
        const { machine } = this.args;
        const admitted = scriptStep(
            `${this.name}-admit`,
            {
                connection: avoiding(machine.name, target),
                identity: machine.identity,
                onUpdate: "nothing",
                onDelete: "run",
                script: admit,
                values: admitValues(this.args),
                limitSeconds: 1500,
            },
            { parent: this, dependsOn: [...after], deletedWith: removalMarker },
        );
        this.joined = this.onMachine("join", join, joinValues(this.args), "nothing", [this.prepared, admitted]);
    }

    settle(after: readonly pulumi.Resource[]): RemoteScript {
        const settled = this.onMachine("settle", settle, settleValues(this.args, this.certificates), "run", [
            ...(this.joined === undefined ? [] : [this.joined]),
            ...after,
        ]);
        this.registerOutputs();
        return settled;
    }

    private onMachine(
        step: string,
        script: Script,
        values: RemoteScriptArgs["values"],
        onUpdate: "run" | "nothing",
        dependsOn: pulumi.Resource[],
    ): RemoteScript {
        const { connection, identity } = this.args.machine;
        return new RemoteScript(
            `${this.name}-${step}`,
            {
                connection,
                identity,
                script,
                values,
                httpProxy: this.args.context.httpProxy,
                onUpdate,
                limitSeconds: 1500,
            },
            { parent: this, dependsOn },
        );
    }
}
