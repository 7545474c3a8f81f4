import { defaultOverrides, versionsOf } from "../../../config/software";
import { loadBalancer } from "../../../base/machinesInFront";
import { apiServerPort } from "../../../base/ports";
import { isDualStack } from "../../../base/subnet";
import { lastValue } from "../../../config/kubeletFlags";
import { compareVersions } from "../../../config/values/version";
import { at, fieldsOf, itemsOf, textAt } from "./fields";
import { editedFlags } from "./manifests";
import { pkiRefusals } from "./pki";
import {
    addressesOf,
    byMachine,
    containerdSettings,
    entry,
    kubeletFlags,
    messagesOf,
    nodeOf,
    type Seen,
    type SeenMachine,
    staticPod,
    yamlFile,
} from "./seen";
import { kubeadmDnsAddress } from "./uploaded";

const kubespray = "(common in clusters built with Kubespray)";
const kubeletFile = "/var/lib/kubelet/config.yaml";

/** The reasons why the cluster cannot be adopted, except those that config validation reports. */
export function refusalsOf(seen: Seen): string[] {
    const ofMachines = [
        ...byMachine(seen.members, (each) => [...machineRefusals(each), ...containerdRefusals(each)]),
        ...pkiRefusals(seen),
    ];
    if (!isReadable(seen)) {
        return [
            "no control plane can read the Nodes and the ConfigMaps kubeadm-config and kubelet-config; for the cause, log in to control-plane-1 and run sudo kubectl --kubeconfig /etc/kubernetes/admin.conf -n kube-system get nodes,configmaps",
            ...ofMachines,
        ];
    }
    const listed = seen.members.map((machine) => nodeOf(seen, machine));
    return [
        ...clusterRefusals(seen),
        ...seen.nodes
            .filter((node) => !listed.includes(node))
            .map(
                (node) =>
                    `the Node ${textAt(node, "metadata.name")} (${addressesOf(node).join(", ")}) is not listed under "hosts" as a control plane or worker; add it, or delete the Node`,
            ),
        ...byMachine(seen.members, (machine) => nodeRefusals(seen, machine)),
        ...byMachine(seen.controlPlanes, (machine) => controlPlaneRefusals(seen, machine)),
        ...ofMachines,
    ];
}

export function isReadable({ cluster, kubelet }: Seen): boolean {
    return [cluster, kubelet].every((document) => Object.keys(document).length > 0);
}

function clusterRefusals({ cluster, kubelet, kubeProxy, isOurs, machines, workloads }: Seen): string[] {
    const certificates = textAt(cluster, "certificatesDir").replace(/\/$/, "");
    const pods = textAt(cluster, "networking.podSubnet");
    const [dns] = itemsOf(kubelet["clusterDNS"]).filter((each) => typeof each === "string");
    const expectedDns = kubeadmDnsAddress(cluster);
    return messagesOf([
        [
            textAt(cluster, "controlPlaneEndpoint") === "",
            "kubeadm-config has no controlPlaneEndpoint; the cluster needs a stable address for its API",
        ],
        [at(cluster, "etcd.external") !== undefined, "external etcd cannot be adopted"],
        [
            certificates !== "/etc/kubernetes/pki",
            `the certificates are in ${certificates} ${kubespray}, but only /etc/kubernetes/pki is supported`,
        ],
        [pods === "", "kubeadm-config has no networking.podSubnet; add the range that your pod network uses"],
        [kubeProxy?.["mode"] === "ipvs", `kube-proxy uses IPVS ${kubespray}; change its mode to nftables or iptables`],
        [
            !isOurs && dns !== undefined && dns !== expectedDns,
            `clusterDNS in kubelet-config is ${dns ?? ""}, but must be kubeadm's default, ${expectedDns}; node-local DNS is not supported ${kubespray}`,
        ],
        [
            at(cluster, "dns.disabled") === true || !workloads.has("kube-system/coredns"),
            "the cluster does not run kubeadm's CoreDNS",
        ],
        [
            !isOurs && machines.some(({ name }) => name === loadBalancer),
            `hosts: the stack would overwrite your load balancer with its own HAProxy; to keep yours, rename the entry "${loadBalancer}" to "admin"`,
        ],
    ]);
}

function nodeRefusals(seen: Seen, machine: SeenMachine): string[] {
    const node = nodeOf(seen, machine);
    if (node === undefined) {
        return [
            `no Node has the InternalIP ${machine.address}; correct the address, or add the machine after the adoption`,
        ];
    }
    const isControlPlane =
        "node-role.kubernetes.io/control-plane" in fieldsOf(at(node, "metadata.labels")) ||
        staticPod(machine, "kube-apiserver").tag !== "";
    const runtime = textAt(node, "status.nodeInfo.containerRuntimeVersion");
    const wanted = textAt(seen.cluster, "kubernetesVersion");
    const versions = [textAt(node, "status.nodeInfo.kubeletVersion"), staticPod(machine, "kube-apiserver").tag];
    const other = versions.find((version) => version !== "" && version !== wanted);
    const ipv6 = addressesOf(node).find((address) => address.includes(":"));
    const hasIpv6 = isDualStack({ podSubnet: textAt(seen.cluster, "networking.podSubnet") });
    return messagesOf([
        [hasIpv6 && ipv6 === undefined, "the Node has no IPv6 InternalIP; start the kubelet with --node-ip=IPV4,IPV6"],
        [
            hasIpv6 && ipv6 !== undefined && ipv6 !== machine.ipv6Address,
            `set ipv6Address: ${ipv6 ?? ""} under the "hosts" key`,
        ],
        [
            isControlPlane !== seen.controlPlanes.includes(machine),
            `this machine's name does not match its role in the cluster; rename its entry under "hosts" to ${isControlPlane ? "control-plane" : "worker"}-N`,
        ],
        [!runtime.startsWith("containerd:"), `the runtime is ${runtime}; only containerd is supported`],
        [
            other !== undefined,
            `mixed versions: the node runs ${other ?? ""}, but kubeadm-config has ${wanted}; finish the upgrade first`,
        ],
    ]);
}

function controlPlaneRefusals(seen: Seen, machine: SeenMachine): string[] {
    const [etcd, apiServer] = [staticPod(machine, "etcd"), staticPod(machine, "kube-apiserver")];
    const release = (tag = ""): string => /\d+\.\d+\.\d+/.exec(tag)?.[0] ?? "";
    const kubernetesVersion = textAt(seen.cluster, "kubernetesVersion");
    const running = release(etcd.tag);
    const ours = versionsOf({ kubernetesVersion, software: defaultOverrides(kubernetesVersion) }).etcd;
    const hasEtcd = etcd.hostPaths.length > 0;
    const name = textAt(nodeOf(seen, machine), "metadata.name");
    const advertised = ["advertise-address", "secure-port"].map((flag) => lastValue(apiServer.flags, flag)).join(":");
    return messagesOf([
        [!hasEtcd && at(seen.cluster, "etcd.external") === undefined, "there is no static pod for etcd"],
        [
            running !== "" && ours !== "" && compareVersions(running, ours) > 0,
            `etcd ${running} is newer than ${ours}, so the stack would downgrade it`,
        ],
        [
            hasEtcd && (etcd.flags["data-dir"] !== "/var/lib/etcd" || !etcd.hostPaths.includes("/var/lib/etcd")),
            "etcd's data directory must be /var/lib/etcd on the host and in the pod; the stack supports no other path",
        ],
        [
            hasEtcd && name !== "" && etcd.flags["name"] !== name,
            `etcd's --name must be the Node's name, ${name}; the stack supports no other member name`,
        ],
        [
            apiServer.tag !== "" && advertised !== `${machine.address}:${apiServerPort}`,
            `the API server advertises ${advertised}, not ${machine.address}:${apiServerPort}`,
        ],
        [
            editedFlags(seen, machine, "kube-apiserver").includes("encryption-provider-config"),
            "the API server's --encryption-provider-config is missing from kubeadm-config; add the flag and its volume there, or kubeadm will drop them and Secrets will become unreadable",
        ],
    ]);
}

function machineRefusals(machine: SeenMachine): string[] {
    const flags = kubeletFlags(machine);
    const config = lastValue(flags, "config") ?? kubeletFile;
    const firstFolder = entry(machine, "path")
        .split(":")
        .find((folder) => /^(\/usr(\/local)?)?\/bin\/?$/.test(folder));
    return messagesOf([
        [entry(machine, "kubelet-command") === "", "the kubelet is not running"],
        [config !== kubeletFile, `the kubelet reads ${config} ${kubespray}; its --config must be ${kubeletFile}`],
        [
            /\/\/(localhost|127\.)/.test(entry(machine, "kubelet-server")),
            `the kubelet reaches the API through localhost ${kubespray}; a local API proxy is not supported`,
        ],
        ["/etc/etcd.env" in machine.entries, `etcd runs as a host service instead of a static pod ${kubespray}`],
        [
            (lastValue(flags, "cgroup-driver") ?? yamlFile(machine, kubeletFile)["cgroupDriver"]) === "cgroupfs",
            "the kubelet uses the cgroupfs driver; change it to systemd",
        ],
        [
            entry(machine, "docker") !== "",
            "Docker is installed, and the stack would replace the containerd that Docker uses; remove Docker",
        ],
        [entry(machine, "kubectl") === "", "kubectl is missing; install it"],
        [
            firstFolder?.startsWith("/usr/local") === false,
            "sudo's PATH has /usr/bin before /usr/local/bin, so new binaries would be shadowed; change secure_path",
        ],
    ]);
}

function containerdRefusals(machine: SeenMachine): string[] {
    const settings = containerdSettings(entry(machine, "containerd"));
    // A containerd configuration that pulumi-kubeadm itself wrote is always safe to adopt.
    if (hasOurContainerd(machine)) {
        return [];
    }
    if (settings.size === 0) {
        return ["the command 'containerd config dump' failed; only containerd is supported"];
    }
    const find = (name: RegExp): string | undefined => [...settings].find(([path]) => name.test(path))?.[1];
    const snapshotter = find(/cri\.(v1\.images|containerd)\.snapshotter$/) ?? "overlayfs";
    return messagesOf([
        [settings.get("root") !== "/var/lib/containerd", "containerd's root directory is not /var/lib/containerd"],
        [settings.get("state") !== "/run/containerd", "containerd's state directory is not /run/containerd"],
        [snapshotter !== "overlayfs", `containerd's snapshotter is ${snapshotter}, not overlayfs`],
        [
            find(/\.runc\.options\.SystemdCgroup$/) !== "true",
            "containerd uses the cgroupfs driver; set SystemdCgroup = true",
        ],
    ]);
}

export function hasOurContainerd(machine: SeenMachine): boolean {
    return entry(machine, "/etc/containerd/config.toml").includes("/etc/containerd/pulumi-kubeadm/");
}
