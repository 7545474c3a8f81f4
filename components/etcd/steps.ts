import * as pulumi from "@pulumi/pulumi";
import type { ClusterConfig } from "../../config/clusterConfig";
import { versionsOf } from "../../config/software";
import type { EtcdSnapshots } from "../../config/values/snapshots";
import type { ExtraArgs } from "../../config/values/readers";
import { backupValues } from "./backup";
import { type Downloads, downloadValues } from "../machine/downloads";
import type { CertificateAndKey, Pki } from "../pki/pki";
import type { Machine } from "../machine/machine";
import type { Admin } from "../machine/peers";
import type { Values } from "../machine/remoteScript";
import { partsOf } from "../../base/software";

/** The cluster settings that external etcd needs. */
export interface EtcdContext extends Downloads {
    readonly clusterConfiguration: Pick<
        ClusterConfig,
        "kubernetesVersion" | "software" | "etcdExtraArgs" | "etcdCertSANs"
    >;
    readonly etcdSnapshots: EtcdSnapshots;
    /** Certificates are renewed this many days before they expire. */
    readonly renewCertificatesBefore: number;
    readonly pki: Pki;
    /** Identifies the snapshot that the cluster was last restored from; empty if it was never restored. */
    readonly origin: string;
    /** The machine on which etcdctl runs to add and remove members. */
    readonly admin: Admin;
}

/** The settings of an external etcd member. */
export interface MemberArgs {
    readonly machine: Machine;
    /** The desired number of members. */
    readonly size: number;
    /** Client URLs of all members. */
    readonly endpoints: pulumi.Output<string[]>;
    readonly context: EtcdContext;
}

/** The server and peer certificates of an etcd member. */
export interface MemberCertificates {
    readonly server: CertificateAndKey;
    readonly peer: CertificateAndKey;
}

const pki = "/etc/etcd/pki";

/**
 * Default etcd flags, which the user may override. They match kubeadm's defaults, except that `max-learners` is added
 * to let members join in parallel.
 */
const defaultFlags = {
    "feature-gates": "InitialCorruptCheck=true",
    "max-learners": "5",
    "watch-progress-notify-interval": "5s",
};

/** The client URLs of the etcd members on these machines. */
export function clientUrls(machines: readonly Machine[]): pulumi.Output<string[]> {
    return pulumi.all(machines.map(({ address }) => pulumi.interpolate`https://${address}:2379`));
}

/** An etcd member's settings as Pulumi inputs, so that a preview shows which of them change. */
export function describe({ machine, context }: MemberArgs): pulumi.Inputs {
    const { kubernetesVersion, software, etcdExtraArgs, etcdCertSANs } = context.clusterConfiguration;
    return {
        ...(etcdCertSANs === undefined ? {} : { etcdCertSANs }),
        role: machine.role,
        address: machine.address,
        etcdVersion: versionsOf({ kubernetesVersion, software, etcd: "external" }).etcd,
        flags: machine.address.apply((address) => etcdFlags(machine.name, address, etcdExtraArgs)),
    };
}

/** The command-line flags of an etcd member, by name. */
export function etcdFlags(name: string, address: string, extraArgs: ExtraArgs): Record<string, string> {
    const given = Object.entries(extraArgs).map(([flag, value]) => [flag, [value].flat().join(",")] as const);
    return {
        name,
        "data-dir": "/var/lib/etcd",
        "listen-client-urls": `https://${address}:2379,https://127.0.0.1:2379`,
        "advertise-client-urls": `https://${address}:2379`,
        "listen-peer-urls": `https://${address}:2380`,
        "initial-advertise-peer-urls": `https://${address}:2380`,
        "client-cert-auth": "true",
        "trusted-ca-file": `${pki}/ca.crt`,
        "cert-file": `${pki}/server.crt`,
        "key-file": `${pki}/server.key`,
        "peer-client-cert-auth": "true",
        "peer-trusted-ca-file": `${pki}/ca.crt`,
        "peer-cert-file": `${pki}/peer.crt`,
        "peer-key-file": `${pki}/peer.key`,
        ...defaultFlags,
        ...Object.fromEntries(given),
    };
}

/** The systemd unit that runs etcd with these flags. */
export function etcdUnit(flags: Readonly<Record<string, string>>): string {
    const lines = Object.entries(flags).map(([flag, value]) => `  ${quoteForUnit(`--${flag}=${value}`)}`);
    return `[Unit]
Description=etcd
Wants=network-online.target
After=network-online.target
StartLimitIntervalSec=0

[Service]
Type=notify
User=etcd
Group=etcd
UMask=0077
NoNewPrivileges=true
EnvironmentFile=/etc/etcd/first-start.env
ExecStart=/usr/local/bin/etcd \\
${lines.join(" \\\n")}
Restart=always
RestartSec=1
TimeoutStartSec=infinity
OOMScoreAdjust=-999

[Install]
WantedBy=multi-user.target`;
}

/** Quotes an argument for a systemd unit, so that systemd passes it on unchanged. */
function quoteForUnit(text: string): string {
    return `"${text
        .replace(/[\\"]/g, String.raw`\$&`)
        .replaceAll("%", "%%")
        .replaceAll("$", "$$$$")}"`;
}

/** The input variables of the script etcd-prepare.sh. */
export function prepareValues(args: MemberArgs, certificates: MemberCertificates): Values {
    const { machine, context } = args;
    return {
        NODE: machine.name,
        ADDRESS: machine.address,
        ETCD_CA: context.pki.ca("etcd").certPem,
        ...downloadValues(context),
        ...fileValues(args, certificates),
    };
}

/**
 * The input variables of the script etcd-init.sh. `snapshotChecksum` is the SHA-256 of the snapshot to restore; empty
 * if there is none.
 */
export function initValues(args: MemberArgs, snapshotChecksum: string): Values {
    return { ...joinValues(args), ETCD_SIZE: args.size, SNAPSHOT_CHECKSUM: snapshotChecksum };
}

/** The input variables of the script etcd-admit.sh. */
export function admitValues(args: MemberArgs): Values {
    return { ...joinValues(args), ...clientValues(args.context.pki, args.endpoints) };
}

/** The input variables for any script that connects to external etcd: the endpoints and the client credentials. */
export function clientValues(identity: Pki, endpoints: pulumi.Output<string[]>): Values {
    return {
        ETCD_ENDPOINTS: endpoints,
        ETCD_CA: identity.ca("etcd").bundlePem,
        ETCD_CERTIFICATE: identity.etcdSteps?.certPem ?? "",
        ETCD_KEY: identity.etcdSteps?.keyPem ?? "",
    };
}

/** The input variables of the script etcd-join.sh. */
export function joinValues({ machine, endpoints }: MemberArgs): Values {
    return {
        NODE: machine.name,
        ADDRESS: machine.address,
        IDENTITY: machine.identity,
        ETCD_ENDPOINTS: endpoints,
    };
}

/** The input variables of the script etcd-settle.sh. */
export function settleValues(args: MemberArgs, certificates: MemberCertificates): Values {
    const { machine, size, endpoints, context } = args;
    const { kubernetesVersion } = context.clusterConfiguration;
    return {
        NODE: machine.name,
        ADDRESS: machine.address,
        KUBERNETES_VERSION: kubernetesVersion,
        ETCD_MINIMUM: partsOf(kubernetesVersion).etcdMinimum,
        ETCD_SIZE: size,
        ETCD_ENDPOINTS: endpoints,
        ...downloadValues(context),
        ...backupValues(context.etcdSnapshots),
        ...fileValues(args, certificates),
    };
}

function fileValues({ machine, context }: MemberArgs, { server, peer }: MemberCertificates): Values {
    const files = {
        "ca.crt": context.pki.ca("etcd").bundlePem,
        "server.crt": server.certPem,
        "server.key": server.keyPem,
        "peer.crt": peer.certPem,
        "peer.key": peer.keyPem,
    };
    // etcd reads its CAs only at startup, so it must restart in each phase of a key rotation. Writing the phase into a
    // comment changes the systemd unit, which triggers that restart.
    const { rotation } = context.pki;
    const comment = rotation === undefined ? "" : `\n# Key rotation ${rotation.count}: ${rotation.phase}`;
    return {
        PKI_NAMES: Object.keys(files),
        PKI_CONTENTS: pulumi.all(Object.values(files)).apply((texts) => texts.map((text) => text.trimEnd())),
        ETCD_UNIT: machine.address.apply(
            (address) =>
                etcdUnit(etcdFlags(machine.name, address, context.clusterConfiguration.etcdExtraArgs)) + comment,
        ),
    };
}
