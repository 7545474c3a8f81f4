import { defaultChart } from "../base/cilium";
import { apiServerPort } from "../base/ports";
import { software } from "../base/software";
import { awsKeys } from "../components/platforms/aws/settings";
import { hostsKeys } from "../components/platforms/hosts/settings";
import { localKeys } from "../components/platforms/local/settings";
import { otherInstances, restarts } from "./effects";
import type { Keys } from "./key";
import { ciliumChart } from "./values/ciliumChart";
import { haproxy } from "./values/haproxy";
import { httpProxy, noProxy } from "./values/httpProxy";
import { workerPoolMap } from "./values/poolReader";
import {
    anyMap,
    extraArgs,
    host,
    type Json,
    labelMap,
    mapOf,
    nodeSettingsMap,
    oneOf,
    taintList,
    text,
    textList,
    textMap,
    trueOrFalse,
    wholeNumber,
    word,
} from "./values/readers";
import { registryCas } from "./values/registryCas";
import { registryLogins } from "./values/registryLogins";
import { registryMirrors } from "./values/registryMirrors";
import { isInS3, s3Login, s3Url } from "./values/s3";
import { etcdSnapshots, snapshotsKey } from "./values/snapshots";
import { extraEnvs, extraVolumes } from "./values/staticPods";

/** The keys that concern clusters on every platform. */
export const clusterKeys = {
    /**
     * Where the machines come from: `local`, containers on this computer, `hosts`, existing machines, or `aws`, EC2
     * instances.
     */
    platform: {
        type: "text",
        read: oneOf(["local", "hosts", "aws"]),
        default: "local",
        fixed: "moves the cluster to other machines",
    },
    /** DNS label that names the cluster in kubeconfigs. */
    clusterName: {
        type: "text",
        read: word,
        computed: "the stack's name",
        example: "prod-1",
        fixed: "names the cluster in every kubeconfig",
    },
    /**
     * Three numbers, 1.35 to 1.37; not below 1.35.5 or 1.36.1, whose `kubeadm init` may not finish behind a load
     * balancer.
     */
    kubernetesVersion: { type: "text", read: word, default: software.kubernetes, example: "1.37.1" },
    /** Control planes, each with a member of etcd unless it is external: 1, 3, 5 or 7. */
    controlPlaneNodes: { type: "number", read: wholeNumber, default: 3 },
    /**
     * `stacked` on the control planes, or `external` on machines of its own. See
     * [external etcd](tasks/external-etcd.md).
     */
    etcd: { type: "text", read: oneOf(["stacked", "external"]), default: "stacked", fixed: "holds the cluster's data" },
    /** Machines of external etcd: 1, 3 or 5. */
    etcdNodes: { type: "number", read: wholeNumber, default: 3 },
    /** Nodes of the pool `worker`, 0 or more. Without any worker, control planes run the workloads. */
    workerNodes: { type: "number", read: wholeNumber, default: 2 },
    /**
     * More pools of workers: name to `count` or `autoscaling`, `labels`, `taints`, `kubelet`, `containerd`, `cpus`,
     * `memory` and `maxUnavailable`. See below.
     */
    workerPools: {
        type: "map",
        read: workerPoolMap,
        default: {},
        example: "{gpu: {count: 2, labels: {example.com/gpu: a100}}}",
    },
    /** Workers to take out although the counts include them. */
    withoutNodes: { type: "list of nodes", read: textList, default: [], example: "[worker-2]" },
    /**
     * Add a name here to replace that machine once, when the first update has ended: a node, a member of etcd,
     * `load-balancer`, `admin` or `bastion`.
     */
    replace: { type: "list of nodes", read: textList, default: [], example: "[control-plane-1]" },
    /** How many nodes of the pool `worker` may be out of service at a time; percentages are rounded up. */
    workerMaxUnavailable: { type: "number or percentage", read: word, default: "10%", example: "25%" },
    /** `host` or `host:port` under which nodes reach the API server. */
    controlPlaneEndpoint: {
        type: "text",
        read: (value) => withPort(host(value)),
        absent: "the load balancer, port 6443",
        example: "api.example.com:6443",
        fixed: "is written into every node and kubeconfig",
    },
    /**
     * Network of the pods. Each node gets a /24; on platform `aws` a node that is being replaced has two for a while.
     */
    podSubnet: { type: "IPv4 CIDR", read: word, default: "10.244.0.0/16", fixed: "is the network of running pods" },
    /** Network of the Services, /12 to /28. */
    serviceSubnet: {
        type: "IPv4 CIDR",
        read: word,
        default: "10.96.0.0/12",
        fixed: "holds the addresses of existing Services",
    },
    /** DNS domain of the Services. */
    dnsDomain: { type: "text", read: host, default: "cluster.local", fixed: "is written into pods and certificates" },
    /**
     * More names and addresses for the API server's certificate, beside the endpoint, 127.0.0.1 and kubeadm's own.
     */
    certSANs: {
        type: "list of text",
        read: (value) => textList(value).map(host),
        default: [],
        example: "[api.example.com]",
        setting: restarts.apiServer,
    },
    /** Flags of kube-apiserver. */
    apiServerExtraArgs: {
        type: "map of flags",
        read: extraArgs,
        default: {},
        example: "{max-requests-inflight: 800}",
        setting: restarts.apiServer,
    },
    /** Flags of kube-controller-manager. */
    controllerManagerExtraArgs: {
        type: "map of flags",
        read: extraArgs,
        default: {},
        example: "{leader-elect-lease-duration: 30s}",
        setting: restarts.controllerManager,
    },
    /** Flags of kube-scheduler. */
    schedulerExtraArgs: {
        type: "map of flags",
        read: extraArgs,
        default: {},
        example: "{leader-elect-lease-duration: 30s}",
        setting: restarts.scheduler,
    },
    /** Flags of etcd. */
    etcdExtraArgs: {
        type: "map of flags",
        read: extraArgs,
        default: {},
        example: '{quota-backend-bytes: "8589934592"}',
        setting: restarts.etcd,
    },
    /**
     * Files for flags of the control plane by name, which may be secrets. See [files](#flags-of-the-control-plane).
     */
    controlPlaneFiles: { type: "map of texts", read: textMap, default: {}, example: "{audit-policy.yaml: TEXT}" },
    /**
     * kubeadm's extraVolumes of `apiServer`, `controllerManager` and `scheduler`. See
     * [files](#flags-of-the-control-plane).
     */
    extraVolumes: {
        type: "map of lists",
        read: extraVolumes,
        default: {},
        example: "{apiServer: [{name: audit, hostPath: /srv/audit, mountPath: /srv/audit}]}",
        setting: {},
    },
    /** Environment variables of the same, by name; they are no place for secrets. */
    extraEnvs: { type: "map of maps", read: extraEnvs, default: {}, example: '{scheduler: {GOGC: "90"}}', setting: {} },
    /** Fields of KubeletConfiguration, for all nodes. */
    kubelet: { type: "map", read: anyMap, default: {}, example: "{maxPods: 50}", setting: restarts.kubelet },
    /** Fields of KubeProxyConfiguration, for all nodes. */
    kubeProxy: {
        type: "map",
        read: anyMap,
        default: {},
        example: "{metricsBindAddress: 0.0.0.0:10249}",
        setting: restarts.kubeProxy,
    },
    /**
     * `nftables`, `iptables`, or `auto`: nftables if the first control plane can when the cluster is made, else iptables;
     * it [stays](hosts.md#firewalls) so. `none` makes no kube-proxy, for a pod network that does its work;
     * it takes `cni: cilium` or `cni: none`. Where one ran, restart the machines: its rules stay until then.
     */
    kubeProxyMode: {
        type: "text",
        read: oneOf(["auto", "nftables", "iptables", "none"], {
            ipvs: "is deprecated since Kubernetes 1.35 and will be removed; use nftables",
        }),
        default: "auto",
        example: "nftables",
        setting: { ...restarts.kubeProxy, instances: otherInstances },
    },
    /** Labels of all control planes. */
    controlPlaneLabels: { type: "map of text", read: labelMap, default: {}, example: "{example.com/pool: system}" },
    /** Labels of the pool `worker`. */
    workerLabels: { type: "map of text", read: labelMap, default: {}, example: "{example.com/pool: general}" },
    /** Taints of all control planes. Without workers the default is `[]`. */
    controlPlaneTaints: {
        type: "list of taints",
        read: taintList,
        computed: "`[node-role.kubernetes.io/control-plane:NoSchedule]`",
        example: "[node-role.kubernetes.io/control-plane:NoSchedule]",
    },
    /** Taints of the pool `worker`. */
    workerTaints: {
        type: "list of taints",
        read: taintList,
        default: [],
        example: "[example.com/pool=batch:NoSchedule]",
    },
    /** Node name to `labels` and `taints` that are added to those of its pool. */
    nodes: { type: "map", read: nodeSettingsMap, default: {}, example: "{worker-1: {labels: {disk: ssd}}}" },
    /** Name of a kubeadm patch file to its text. */
    patches: {
        type: "map of text",
        read: textMap,
        default: {},
        example: '{kube-apiserver0+merge.yaml: "metadata: {labels: {team: platform}}"}',
        setting: {},
    },
    /** Pod network: `flannel`, `cilium`, or `none` to install one yourself. See [Cilium](cilium.md). */
    cni: {
        type: "text",
        read: oneOf(["flannel", "cilium", "none"]),
        default: "flannel",
        fixed: "connects running pods",
    },
    /** Version and digest of Cilium's Helm chart. See [its upgrade](cilium.md#change-and-upgrade). */
    ciliumChart: {
        type: "text",
        read: ciliumChart,
        absent: `\`${defaultChart.version}\``,
        example: `${defaultChart.version}@sha256:${defaultChart.sha256}`,
    },
    /** Values of Cilium's Helm chart. */
    ciliumValues: { type: "map", read: anyMap, absent: "`{}`", example: "{hubble: {relay: {enabled: true}}}" },
    /**
     * Whether NetworkPolicies are `enforced`, or `none` is. See [network policies](#network-policies).
     */
    networkPolicies: {
        type: "text",
        read: oneOf(["enforced", "none"]),
        computed: "`none` with `cni: none`, else `enforced`",
        example: "enforced",
    },
    /** Whether metrics-server is `installed`, or `none` is. See [metrics](#metrics). */
    metricsServer: { type: "text", read: oneOf(["installed", "none"]), default: "installed" },
    /**
     * Whether the cluster has encrypted Secrets, an audit log, the Pod Security Standard `baseline` and the settings of the CIS
     * benchmark. See [hardening](tasks/hardening.md).
     */
    hardened: { type: "boolean", read: trueOrFalse, absent: "`false`", example: "true", setting: {} },
    /**
     * Version of the key that encrypts Secrets in etcd: 0 for none, and a higher number for a new key. See
     * [encrypt Secrets](tasks/hardening.md#encrypt-secrets).
     */
    encryptionKeyVersion: {
        type: "number",
        read: wholeNumber,
        absent: "`1` with `hardened`, else `0`",
        example: "1",
        setting: {},
    },
    /** Whether nodes may run on cgroup v1, which Kubernetes otherwise refuses since 1.35. */
    allowCgroupV1: {
        type: "boolean",
        read: trueOrFalse,
        computed: "`true` on platform `local`, else `false`",
        example: "false",
    },
    /** Kernel parameters of all nodes. See [kernel parameters](#kernel-parameters). */
    sysctls: {
        type: "map",
        read: mapOf(word),
        absent: "none",
        example: "{vm.max_map_count: 262144}",
        setting: {},
    },
    /** Settings of containerd, for all nodes. See [containerd](#containerd). */
    containerd: { type: "TOML", read: text, default: "", example: "oom_score = -500", setting: restarts.containerd },
    /**
     * Registry to URLs of mirrors that containerd asks before it. See [mirrors of registries](#mirrors-of-registries).
     */
    registryMirrors: {
        type: "map of lists",
        read: registryMirrors,
        default: {},
        example: "{docker.io: [https://mirror.example.com]}",
    },
    /** Certificates of the CAs of registries and mirrors by their host. See [CAs of registries](#cas-of-registries). */
    registryCas: { type: "map of texts", read: registryCas, default: {} },
    /** Logins of registries and mirrors by their host. See [logins of registries](#logins-of-registries). */
    registryLogins: { type: "map of logins", read: registryLogins, default: {}, secret: true },
    /**
     * Proxy through which machines get programs, packages and images. With a login it must be a secret. See
     * [closed networks](closed-networks.md#a-proxy).
     */
    httpProxy: {
        type: "URL",
        read: httpProxy,
        absent: "none",
        example: "http://proxy.example.com:3128",
        secretIf: /@/,
    },
    /** Domains, addresses and CIDRs that machines reach without `httpProxy`, beside those of the cluster. */
    noProxy: {
        type: "list of text",
        read: noProxy,
        absent: "private addresses and the hosts of `mirror` and `registryMirrors`",
        example: "[example.com, 10.0.0.0/8]",
    },
    /** Lines for sections of haproxy.cfg. See [the load balancer](#the-load-balancer). */
    haproxy: {
        type: "map of lines",
        read: haproxy,
        default: {},
        example: "{defaults: timeout client 1h}",
        setting: {},
    },
    /** Days before their end from which an update renews kubeadm's certificates, 1 to 300. */
    renewCertificatesBefore: { type: "number", read: wholeNumber, default: 90 },
    /**
     * Snapshots of etcd on each of its members: `every` 5m to 24h or `never`, and how many of all kinds it keeps, 1 to
     * 1000. See [snapshots](tasks/backup-and-restore.md). `to`, `endpoint`, `region` and `ca` send them [to S3](tasks/s3.md).
     */
    etcdSnapshots: { type: "map", read: etcdSnapshots, default: etcdSnapshots({}) },
    /** `accessKeyId` and `secretAccessKey` with which machines write snapshots to S3. */
    etcdSnapshotsLogin: { type: "map", read: s3Login, absent: "their role on AWS", secret: true },
    /** The login with which this computer reads snapshots in S3. No machine gets it. */
    etcdSnapshotsReadLogin: { type: "map", read: s3Login, absent: "`etcdSnapshotsLogin`, else yours", secret: true },
    /** 64 hexadecimal digits that encrypt snapshots in S3. */
    etcdSnapshotsKey: { type: "text", read: snapshotsKey, absent: "a key of the stack", secret: true },
    /**
     * Path of a snapshot of etcd on this computer, or its `s3://` URL. Setting it rebuilds all machines once, with that
     * snapshot as the cluster's data.
     */
    restoreFrom: {
        type: "path",
        read: (value) => (isInS3(text(value)) ? s3Url(value) : pathHere(value)),
        absent: "none",
        example: ".state/dev/backups/etcd-20261121T130049Z-manual.db",
    },
    /**
     * `https://`, `http://` or `file://` URL that stands for all download sites; on platform `local` it is what
     * `npm start` downloads from.
     */
    mirror: {
        type: "URL",
        read: (value) => word(value).replace(/\/+$/, ""),
        absent: "the vendors' sites",
        example: "https://mirror.example.com",
    },
} as const satisfies Keys;

/** All keys of the configuration, in the order of their table. */
export const keys = { ...clusterKeys, ...localKeys, ...hostsKeys, ...awsKeys } as const;

/** What the component `KubeadmCluster` takes: not the platform, since machines are there, nor numbers, which their names give. */
export const argumentKeys = Object.keys({ ...clusterKeys, ...hostsKeys }).filter(
    (key) => !["platform", "controlPlaneNodes", "workerNodes", "withoutNodes", "etcd", "etcdNodes"].includes(key),
);

function withPort(endpoint: string): string {
    return endpoint.includes(":") ? endpoint : `${endpoint}:${apiServerPort}`;
}

function pathHere(value: Json): string {
    const path = text(value);
    if (path.startsWith("~")) {
        throw new Error(`"${path}" begins with ~, which only a shell knows; write the whole path`);
    }
    return path;
}
