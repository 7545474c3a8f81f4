import type { Script, Value } from "../../components/machine/script";
import { etcdDownload, etcdFiles, etcdMachine } from "../support/etcdMachine";
import { externalEtcd } from "../support/externalEtcd";
import { makeInstance, parameterFile } from "../support/fakeInstance";
import { type FakeNode, fakeNode } from "../support/fakeNode";
import { newMachine, prepareValues } from "../support/newMachine";
import { programScript, someValues } from "../support/programScripts";
import { runningNode, settleValues, state } from "../support/runningNode";
import { nothing, withFunctions } from "../support/withFunctions";

type Values = Readonly<Record<string, Value>>;

/**
 * One run of a script. An input without a value here gets a placeholder. Embedded scripts have a fixed text.
 * A case whose own values change needs a new title, since its snapshot is kept by title.
 */
export interface Case {
    readonly script: Script;
    /** Tells the cases of one script apart. */
    readonly title: string;
    /** Prepares the machine, and returns it with the script's values. */
    readonly arrange: () => readonly [FakeNode, Values];
    /** Functions of the script that the case skips. */
    readonly skips?: readonly string[];
}

/** Scripts that write files but have no case, each with the reason. */
export const exempt: Readonly<Record<string, string>> = {
    "claim-machine": "has a delete script, so a changed text reruns it",
    "first-snapshot": "runs once; settle.sh then maintains the same files",
    init: "runs once; settle.sh then maintains the same files",
    inspect: "is run by the CLI, and only reads",
    "install-chart": "writes only temporary files",
    "install-upload": "has a delete script, so a changed text reruns it",
    "share-address": "has a delete script, so a changed text reruns it",
    "store-script": "only writes the text of another script",
};

const containerd = {
    CONTAINERD_SETTINGS: ["a setting"],
    CONTAINERD_ENVIRONMENT: "HTTPS_PROXY=a proxy",
    REGISTRIES: ["docker.io"],
    REGISTRY_HOSTS: ["a mirror"],
};
const backup = {
    SNAPSHOT_SCRIPT: "#!/usr/bin/env bash",
    SNAPSHOT_CALENDAR: "hourly",
    SNAPSHOT_DELAY_SECONDS: "600",
    SNAPSHOT_KEEP: "28",
};
const patch = {
    FILE_PATHS: ["pulumi-kubeadm/patches/etcd.yaml"],
    FILE_MODES: ["0600"],
    FILE_CONTENTS: ["a patch"],
};
const member = {
    NODE: "etcd-1",
    ADDRESS: "10.0.0.31",
    IDENTITY: "container-1",
    ETCD_ENDPOINTS: ["https://10.0.0.31:2379"],
    ETCD_SIZE: 1,
    ETCD_MINIMUM: "3.6.11",
    KUBERNETES_VERSION: "1.37.1",
    SNAPSHOT_CHECKSUM: "",
};

export const cases: readonly Case[] = [
    {
        script: programScript("prepare"),
        title: "control plane",
        arrange: () => [withContainerd(newMachine()), prepareValues],
        skips: ["preflight"],
    },
    {
        script: programScript("prepare", "etcd-tools"),
        title: "worker with optional settings",
        arrange: () => [
            withContainerd(newMachine()),
            {
                ...prepareValues,
                ...containerd,
                ROLE: "worker",
                CREDENTIAL_PROVIDER: "runc",
                CREDENTIAL_PROVIDER_CONFIG: "a provider",
            },
        ],
        skips: ["preflight"],
    },
    {
        script: programScript("settle"),
        title: "control plane with optional settings",
        arrange: () => {
            const node = withCgroupV1(unsettled("control-plane"));
            const optional = { ...containerd, ...backup, ...patch, KUBE_PROXY_MODE: "nftables" };
            return [node, { ...settleValues(node, "control-plane"), ...optional }];
        },
    },
    {
        script: programScript("settle", "control-plane"),
        title: "worker",
        arrange: () => {
            const node = unsettled("worker");
            return [node, settleValues(node, "worker")];
        },
    },
    {
        script: programScript("settle", "control-plane").with("convert-node.sh"),
        title: "adopted worker",
        arrange: () => {
            const node = unsettled("worker");
            node.write(`${state}/unconverted`);
            node.write("/var/lib/kubelet/kubeadm-flags.env", 'KUBELET_KUBEADM_ARGS="--hostname-override=a --v=2"\n');
            return [node, settleValues(node, "worker")];
        },
    },
    only("join", () => {
        const node = withCgroupV1(fakeNode());
        node.write("/var/lib/pulumi-kubeadm/node-begun");
        return [node, patch];
    }),
    only("set-encryption", () => [
        fakeNode(),
        { FILE: "/etc/kubernetes/keys/config.yaml", KEYS: ["first", "second"], LEAST_VERSION: 1 },
    ]),
    only("set-sysctls", () => {
        const node = fakeNode();
        node.write("/proc/sys/vm/max_map_count", "65536\n");
        return [node, { PARAMETERS: ["vm.max_map_count=131072"] }];
    }),
    only("set-sysctl-globs", () => [fakeNode(), { GLOBS: ["net.ipv4.conf.lxc*.rp_filter=0"], EXPLICIT: [] }]),
    only("user-data", () => [fakeNode(), { SELF_JOIN: "the script" }]),
    only("self-join", () => {
        const node = fakeNode();
        makeInstance(node);
        node.stub("dpkg-query", "echo installed");
        node.write(parameterFile, "abcdef.q1w2e3r4t5y6u7i8");
        return [node, { PREPARE: "true", JOIN: "true" }];
    }),
    only("etcd-prepare", () => {
        const node = etcdMachine();
        return [node, { ...member, ...etcdFiles, ...etcdDownload(node) }];
    }),
    only("etcd-init", () => [withMember(fakeNode()), member]),
    only("etcd-join", () => [withMember(fakeNode()), member]),
    only("etcd-settle", () => {
        const node = withMember(etcdMachine());
        node.write("/opt/etcd/status", "https://x, 1, 3.6.14, rest\n");
        ["/etc/systemd/system/etcd.service", "/usr/local/bin/etcd", "/usr/local/lib/pulumi-kubeadm/etcd"].forEach(
            (file) => {
                node.write(file, "old");
            },
        );
        return [node, { ...member, ...etcdFiles, ...etcdDownload(node), ...backup }];
    }),
    only("install-etcdctl", () => {
        const node = etcdMachine();
        return [node, etcdDownload(node)];
    }),
    only("install-kubectl", () => [newMachine(), prepareValues]),
    only("install-haproxy", () => {
        const node = fakeNode();
        node.stub("haproxy");
        node.stub("ss", "echo LISTEN");
        node.stub("curl", `echo "pid = </b> $(grep --count reload-or-restart "$LOG/calls")"`);
        return [node, { HAPROXY_CONFIG: "the configuration", CA_CERTIFICATE: "the CA", CA_FILE: "/etc/haproxy/ca" }];
    }),
    only("install-join-token", () => [fakeNode(), { JOIN_TOKEN: "the script" }]),
    only("claim-bastion", () => [fakeNode(), { CLUSTER: "prod" }]),
    {
        ...only("settle-dns", () => {
            const node = fakeNode();
            node.stub("kubectl", "echo 'uid/2 DaemonSet kube-system kube-proxy by kubeadm '");
            return [node, {}];
        }),
        skips: ["wait_for_api", "reconcile_node_dns", "dns_is_ready", "addon_stays_ready"],
    },
];

/** Runs a case's script on the machine that `arrange` returned. Throws if it fails. */
export function runCase({ script, title, skips }: Case, node: FakeNode, given: Values): void {
    const values = Object.entries(someValues(script)).map(([name, other]) => [name, given[name] ?? other] as const);
    const runnable = skips === undefined ? script : withFunctions(nothing(...skips), script);
    const { status, stderr } = node.run(runnable, Object.fromEntries(values));
    if (status !== 0) {
        throw new Error(`${script.name}.sh failed in the case "${title}":\n${stderr}`);
    }
}

function only(name: string, arrange: Case["arrange"]): Case {
    return { script: programScript(name), title: "first run", arrange };
}

/** A running node without the files that settle.sh generates, so that it has to write them. */
function unsettled(role: "control-plane" | "worker"): FakeNode {
    const node = runningNode(role);
    node.remove("/etc/containerd/config.toml");
    node.remove("/etc/systemd/system/containerd.service");
    node.write("/etc/systemd/system/kubelet.service", "old");
    if (role === "control-plane") {
        node.remove(`${state}/cert-sans`);
    }
    return node;
}

function withContainerd(node: FakeNode): FakeNode {
    node.socket("/run/containerd/containerd.sock");
    return node;
}

function withCgroupV1(node: FakeNode): FakeNode {
    node.stub("stat", 'case $line in *%T*) echo tmpfs ;; *) exec "$TOOLS/stat" "$@" ;; esac');
    return node;
}

function withMember(node: FakeNode): FakeNode {
    externalEtcd(node, ["1"]);
    node.stub("systemctl", { NRestarts: "echo 0" });
    return node;
}
