import { createHash } from "node:crypto";
import type { Value } from "../../components/machine/script";
import { type FakeNode, fakeNode, type Run, type StubBody } from "./fakeNode";
import { programScript } from "./programScripts";
import { type Functions, nothing, withFunctions } from "./withFunctions";

const settle = {
    "control-plane": programScript("settle"),
    worker: programScript("settle", "control-plane"),
};
const programs = ["kubeadm", "kubelet", "kubectl", "containerd", "runc", "cni-plugins", "etcd"];
const components = ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"] as const;
const clusterDocuments = "kind: ClusterConfiguration\n---\nkind: KubeProxyConfiguration\nmode: iptables";

export type Component = (typeof components)[number];

/** Folders on the machine: static pod manifests, kubeadm's certificates, and the program's state. */
export const manifests = "/etc/kubernetes/manifests";
export const certificates = "/etc/kubernetes/pki";
export const state = "/etc/kubernetes/pulumi-kubeadm";
/**
 * `wanted` holds the files that kubeadm would write. `cluster` holds the cluster's state: `mark`, `kube-proxy` and its
 * `generation`, `version`, the DNS traffic `preference`, etcd's `members`, and the `declared` control plane count.
 */
export const wanted = "/opt/wanted";
export const cluster = "/opt/cluster";
/** Files with containerd's images, and with kubeadm's error message if a pull should fail. */
export const images = "/opt/images";
export const refusal = "/opt/refusal";
/** A file of substrings. Calls of curl, kubectl and etcdctl that contain one fail as unreachable. */
export const down = "/opt/down";
/** Disables the functions of settle.sh that do not concern the control plane's files and pods. */
export const allButControlPlane = nothing(
    "install_containerd",
    "install_programs",
    "reconcile_kubelet",
    "record_managed_files",
);

const controlPlaneValues = {
    ADDRESS: "10.0.0.11",
    KUBE_PROXY_MODE: "iptables",
    CERT_SANS: ["127.0.0.1", "api.example.com"],
    ETCD_CERT_SANS: [],
    RENEW_BEFORE_DAYS: 90,
    RENEWAL: "",
    SNAPSHOT_SCRIPT: '#!/usr/bin/env bash\nexec etcd-snapshot "$@"',
    SNAPSHOT_CALENDAR: "",
    SNAPSHOT_DELAY_SECONDS: "",
    SNAPSHOT_KEEP: "28",
};

/** A node in its desired state, with enough of kubeadm, the kubelet and the cluster simulated for settle.sh. */
export interface RunningNode extends FakeNode {
    /** Sets the manifest that kubeadm generates. A component with the flag `broken` never becomes healthy. */
    kubeadmWrites(component: Component, text: string): void;
    /** Runs settle.sh, with the bash code `before` prepended. */
    settle(values?: Readonly<Record<string, string | number | readonly string[]>>, before?: string): Run;
    /** The arguments of each kubeadm call. */
    kubeadm(): string[];
    /** The flag of each running static pod, by component. */
    running(): Readonly<Record<string, string>>;
}

/** A static pod with one flag. */
export function manifest(flag: string, version = "1.37.1"): string {
    return `spec:\n  containers:\n  - command:\n    - --flag=${flag}\n    image: registry.k8s.io/x:v${version}\n`;
}

/** A fake certificate for these names that expires on the date `ends`. */
export function certificate(ends: string, ...names: readonly string[]): string {
    return [`ends ${ends}`, ...names.map((name) => `name ${name}`), ""].join("\n");
}

/** The output of `etcdctl member list` for members whose addresses end in these octets. */
export function etcdMembers(...numbers: readonly number[]): string {
    return numbers
        .map(String)
        .map((n) => `1a2b, started, control-plane-${n}, https://10.0.0.${n}:2380, https://10.0.0.${n}:2379, false\n`)
        .join("");
}

export function kubeconfigWith(text: string): string {
    return `    client-certificate-data: ${Buffer.from(text).toString("base64")}\n`;
}

/** The progress lines that a script printed, without the node name prefix. */
export function phases({ stdout }: Run): string[] {
    return stdout
        .trim()
        .split("\n")
        .map((line) => line.replace(/^[\w-]+: /, ""));
}

/** `functions` overrides functions of settle.sh that are irrelevant to the test. */
export function runningNode(role: "control-plane" | "worker", functions: Functions = {}): RunningNode {
    settledFiles ??= filesOfFirstSettling();
    const node = installedNode(role, functions);
    settledFiles.forEach(([file, text]) => {
        node.write(file, text.replaceAll("ROOT", node.path("")));
    });
    return node;
}

/** Caches the containerd and kubelet files that the first run of settle.sh writes. */
let settledFiles: (readonly [string, string])[] | undefined;

function filesOfFirstSettling(): (readonly [string, string])[] {
    const first = installedNode("worker");
    first.settle();
    return ["/etc/containerd/config.toml", "containerd.service", "kubelet.service"]
        .map((file) => (file.startsWith("/") ? file : `/etc/systemd/system/${file}`))
        .map((file) => [file, first.read(file).replaceAll(first.path(""), "ROOT")]);
}

function installedNode(role: "control-plane" | "worker", functions: Functions = {}): RunningNode {
    const node = fakeNode();
    const script = withFunctions(functions, settle[role]);
    for (const name of programs) {
        node.write(`/opt/mirror/site/${name}`, name);
        node.write(`/usr/local/bin/${name}`, name, 0o755);
        node.write(`/usr/local/lib/pulumi-kubeadm/${name}`, "1.37.1");
    }
    node.write(
        "/usr/local/lib/pulumi-kubeadm/containerd",
        ["containerd", "cni-plugins", "runc"].map((name) => `site/${name}\n`).join(""),
    );
    ["etcdctl", "etcdutl"].forEach((name) => {
        node.write(`/usr/local/bin/${name}`, "", 0o755);
        node.write(`/usr/local/lib/pulumi-kubeadm/${name}`, "site/etcd");
    });
    node.stub("etcd-snapshot");
    node.write(images, "registry.k8s.io/pause:3.10.2\n");
    node.write("/opt/mirror/SHA256SUMS", programs.map((name) => `${sha256(name)}  site/${name}\n`).join(""));
    node.socket("/run/containerd/containerd.sock");
    ["/var/lib/kubelet/config.yaml", `${wanted}/kubelet.yaml`].forEach((file) => {
        node.write(file, "kind: KubeletConfiguration\n");
    });
    if (role === "control-plane") {
        controlPlaneFiles(node);
    }
    Object.entries(commands(node)).forEach(([command, body]) => {
        node.stub(command, body);
    });
    return {
        ...node,
        kubeadmWrites: (component, text) => {
            node.write(`${wanted}/${component}.yaml`, text);
        },
        settle: (values, before = "") =>
            node.run(
                { render: (all) => `${before}\n${script.render(all)}` },
                { ...settleValues(node, role), ...values },
                "update",
            ),
        kubeadm: () => node.calls("kubeadm").map((line) => line.replace(/^kubeadm | --config FILE$/g, "")),
        running: () =>
            Object.fromEntries(
                components
                    .filter((each) => node.exists(`${manifests}/${each}.yaml`))
                    .map((each) => [each, /flag=(.*)/.exec(node.read(`${manifests}/${each}.yaml`))?.[1] ?? ""]),
            ),
    };
}

function controlPlaneFiles(node: FakeNode): void {
    components.forEach((component) => {
        node.write(`${manifests}/${component}.yaml`, manifest("old"));
        node.write(`${wanted}/${component}.yaml`, manifest("old"));
    });
    const ofEtcd = ["apiserver-etcd-client", "etcd/server", "etcd/peer", "etcd/healthcheck-client"];
    for (const name of ["apiserver", "apiserver-kubelet-client", "front-proxy-client", ...ofEtcd]) {
        node.write(`${certificates}/${name}.crt`, certificate("2999-12-31"));
        node.write(`${certificates}/${name}.key`, "a key");
    }
    for (const name of ["controller-manager", "scheduler"]) {
        node.write(`/etc/kubernetes/${name}.conf`, kubeconfigWith(certificate("2999-12-31")));
    }
    node.write(`${certificates}/apiserver.crt`, certificate("2999-01-01", "127.0.0.1", "api.example.com"));
    node.write(`${certificates}/etcd/server.crt`, certificate("2999-01-02"));
    node.write(`${certificates}/etcd/ca.key`, "a key");
    node.write(`${certificates}/ca.crt`, certificate("2001-01-01"));
    node.write("/etc/kubernetes/admin.conf", kubeconfigWith(certificate("2999-01-03")));
    node.write(`${state}/cert-sans`, "127.0.0.1 api.example.com\n");
    node.write(`${cluster}/mark`, sha256(`${clusterDocuments}\n`).slice(0, 16));
    node.write(`${cluster}/kube-proxy`, "mode: iptables");
    node.write(`${wanted}/kube-proxy`, "mode: iptables");
    [cluster, wanted].forEach((folder) => {
        node.write(`${folder}/generation`, "1");
    });
    node.write(`${cluster}/version`, '{\n  "gitVersion": "v1.37.1"\n}\n');
    node.write(`${cluster}/members`, etcdMembers(11, 12, 13));
    node.write(`${cluster}/declared`, "3");
    node.write("/proc/7/cgroup", "0::/kubepods.slice/kubepods-burstable-pod1.slice/cri-containerd-1.scope\n");
}

/** The values of settle.sh that describe the node as it is. */
export function settleValues(node: FakeNode, role: "control-plane" | "worker"): Record<string, Value> {
    const common = {
        NODE: `${role}-1`,
        ROLE: role,
        KUBERNETES_VERSION: "1.37.1",
        PAUSE_IMAGE: "registry.k8s.io/pause:3.10.2",
        CONTAINERD_SETTINGS: [],
        CONTAINERD_ENVIRONMENT: "",
        REGISTRIES: [],
        REGISTRY_HOSTS: [],
        IMAGES: ["registry.k8s.io/pause:3.10.2"],
        MIRROR: `file://${node.path("/opt/mirror")}`,
        MIRROR_STAYS: true,
        DOWNLOADS: programs.map((name) => `${name} amd64 site/${name} - -`),
        CONFIG: `kind: InitConfiguration\n---\n${clusterDocuments}`,
        KUBELET_FLAGS: ["--node-ip=10.0.0.11"],
        FILE_PATHS: [],
        FILE_MODES: [],
        FILE_CONTENTS: [],
        DIRECT: ["api.example.com"],
    };
    return role === "worker" ? common : { ...common, ...controlPlaneValues };
}

/** The node's stubs. A container counts as running while its manifest exists. */
function commands(node: FakeNode): Record<string, StubBody> {
    const path = (file: string): string => node.path(file);
    const silent = `if [[ -e '${path(down)}' ]] && grep --quiet --fixed-strings --file '${path(down)}' <<<"$line"; then
        echo refused >&2
        exit 7
    fi\n`;
    const healthy = (component: Component) => `runs='${path(manifests)}/${component}.yaml'
        [[ -e $runs ]] && ! grep --quiet flag=broken "$runs" || { echo refused >&2; exit 7; }`;
    return {
        kubeadm: {
            "control-plane all --dry-run": `cp '${path(wanted)}'/kube-*.yaml "$KUBEADM_INIT_DRYRUN_DIR"`,
            "etcd local --dry-run": `cp '${path(wanted)}/etcd.yaml' "$KUBEADM_INIT_DRYRUN_DIR"`,
            "phase certs apiserver": `cp '${path(wanted)}/apiserver.crt' '${path(certificates)}' &&
                echo 'a key' >'${path(certificates)}/apiserver.key'`,
            "phase certs etcd-": `folder=$(sed -n 's/^certificatesDir: //p' "$LOG/inputs" | tail -n 1)
                cp '${path(wanted)}'/"\${4#etcd-}".{crt,key} "\${folder:?}/etcd"`,
            "config images pull": `! cat '${path(refusal)}' 2>/dev/null || exit 1`,
            "certs renew all": `cp -r '${path(wanted)}/renewed/.' '${path("/etc/kubernetes")}'`,
            "phase kubelet-config": `cp '${path(wanted)}/kubelet.yaml' '${path("/var/lib/kubelet/config.yaml")}'`,
            "phase addon kube-proxy": `cp '${path(wanted)}'/{kube-proxy,generation} '${path(cluster)}'`,
        },
        ctr: {
            "images list": `cat '${path(images)}'`,
            "containers list": 'echo "container-${line##*==}"',
            "tasks list": `echo TASK PID STATUS
                for file in '${path(manifests)}'/*.yaml; do
                  file=\${file##*/}
                  echo "container-\${file%.yaml} 7 RUNNING"
                done`,
        },
        tar: "",
        systemctl: { "is-active --quiet kubepods": "exit 3" },
        curl: `${silent} case $line in
            *SHA256SUMS*) cp '${path("/opt/mirror")}/SHA256SUMS' '${path("/run/pulumi-kubeadm.sums")}' ;;
            *127.0.0.1:6443/readyz) ${healthy("kube-apiserver")} ;;
            *:6443/version) cat '${path(cluster)}/version' ;;
            *:2381/*) ${healthy("etcd")} ;;
            *:10257/*) ${healthy("kube-controller-manager")} ;;
            *:10259/*) ${healthy("kube-scheduler")} ;;
            esac
            [[ $line != *--write-out* ]] || printf '\\n200'`,
        etcdctl: `${silent} [[ $line != *' member list' ]] || cat '${path(cluster)}/members'`,
        kubectl: `${silent} case $line in
            *'controlPlaneNodes}') cat '${path(cluster)}/declared' ;;
            *'get nodes'*) printf '10.0.0.%s\\n' '11 fd00::11' '12 fd00::12' 13 ;;
            *'described}') cat '${path(cluster)}/mark' ;;
            *'addons}') cat '${path(cluster)}/addons' 2>/dev/null || true ;;
            *' pulumi-kubeadm/addons-') : >'${path(cluster)}/addons' ;;
            *' pulumi-kubeadm/addons='*) sums=\${line#*addons=}; echo "\${sums%% *}" >'${path(cluster)}/addons' ;&
            *'annotate --overwrite configmap'*) echo "\${line##*=}" >'${path(cluster)}/mark' ;;
            *'config\\.conf}') cat '${path(cluster)}/kube-proxy' ;;
            *'trafficDistribution}') cat '${path(cluster)}/preference' 2>/dev/null || true ;;
            *'generation}') cat '${path(cluster)}/generation' ;;
            esac`,
        openssl,
    };
}

/** An openssl stub. As in the real one, -checkip reports a match for anything that is not an IP address. */
const openssl = `
[[ $1 != dgst ]] || { sha256sum "\${!#}"; exit; }
file=/dev/stdin
[[ $line != *' -in '* ]] || file=\${!#}
text=$(<"$file") || exit
ends=\${text#ends } ends=\${ends%%$'\\n'*}
matches() { if [[ $'\\n'$text$'\\n' == *$'\\nname '"$1"$'\\n'* ]]; then echo does match; else echo does NOT match; fi; }
case $3 in
-checkhost) matches "$4" ;;
-checkip) if [[ $4 =~ ^[0-9.]+$ ]]; then matches "$4"; else echo does match; fi ;;
-checkend) printf -v day '%(%F)T' "$((EPOCHSECONDS + $4))"; [[ $ends > $day ]] ;;
-enddate)
  months=(Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec)
  IFS=- read -r year month day <<<"$ends"
  printf 'notAfter=%s %2d 00:00:00 %s GMT\\n' "\${months[10#$month - 1]}" "$((10#$day))" "$year" ;;
esac`;

export function sha256(text: string): string {
    return createHash("sha256").update(text).digest("hex");
}
