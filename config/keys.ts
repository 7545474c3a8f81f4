import { defaultChart } from "../base/cilium";
import { apiServerPort } from "../base/ports";
import { software } from "../base/software";
import { awsKeys } from "../components/platforms/aws/settings";
import { hostsKeys } from "../components/platforms/hosts/settings";
import { localKeys } from "../components/platforms/local/settings";
import { instanceRefreshText, restarts } from "./effects";
import type { Keys } from "./key";
import { addonSecrets, charts, manifests } from "./values/addonEntries";
import { addressRanges } from "./values/addressRanges";
import { softwareOverrides } from "./values/software";
import { ciliumChart } from "./values/ciliumChart";
import { dnsServers, dnsStubDomains } from "./values/dns";
import { haproxy } from "./values/haproxy";
import { httpProxy, noProxy } from "./values/httpProxy";
import { imageRepository } from "./values/imageRepository";
import { kubeconfigs } from "./values/kubeconfigs";
import { nodeSettingsMap } from "./values/nodeSettings";
import { givenPki } from "./values/pki";
import { subnets } from "./values/subnets";
import { workerPoolMap } from "./values/poolReader";
import {
    anyMap,
    extraArgs,
    host,
    type Json,
    labelMap,
    oneOf,
    taintList,
    text,
    textList,
    textMap,
    trueOrFalse,
    url,
    wholeNumber,
    word,
} from "./values/readers";
import { registryCas } from "./values/registryCas";
import { registryLogins } from "./values/registryLogins";
import { registryMirrors } from "./values/registryMirrors";
import { rotation } from "./values/rotation";
import { isInS3, s3Login, s3Url } from "./values/s3";
import { etcdSnapshots, snapshotsKey } from "./values/snapshots";
import { extraEnvs, extraVolumes } from "./values/staticPods";
import { sysctls } from "./values/sysctls";
import { traefik } from "./values/traefik";
import { bareVersion } from "./values/version";

/** Config keys that apply on every platform. */
export const clusterKeys = {
    /**
     * Where the machines come from: `local` (containers on this computer), `hosts` (existing machines) or `aws` (EC2
     * instances). A new cluster with `hosts` or `awsZones` must set it.
     */
    platform: {
        type: "text",
        read: oneOf(["local", "hosts", "aws"]),
        default: "local",
        fixed: "determines which machines run the cluster",
    },
    /** Name of the cluster in kubeconfigs. Must be a valid DNS label. */
    clusterName: {
        type: "text",
        read: word,
        computed: "the stack's name",
        example: "prod-1",
        fixed: "names the cluster in every kubeconfig",
    },
    /**
     * Kubernetes version, including the patch number. Its minor version must be
     * [supported](tasks/upgrade.md#supported-versions).
     */
    kubernetesVersion: {
        type: "text",
        read: (value) => bareVersion(text(value)),
        computed: `the running version, or \`${software.kubernetes}\` for a new cluster`,
        example: software.kubernetes,
    },
    /**
     * Versions and checksums of the other programs and images, by name. A running cluster keeps the versions that are
     * not listed. See [Other software](tasks/upgrade.md#other-software).
     */
    software: {
        type: "map of text",
        read: softwareOverrides,
        absent: "the running versions, or the recommended ones for a new cluster",
        example: "{containerd: 2.3.9, runc: 1.4.5}",
    },
    /** Number of control planes: 1, 3, 5 or 7. Each runs an etcd member unless `etcd` is `external`. */
    controlPlaneNodes: { type: "number", read: wholeNumber, default: 3 },
    /**
     * Where etcd runs: `stacked` on the control planes, or `external` on dedicated machines. See
     * [external etcd](tasks/machines.md#external-etcd).
     */
    etcd: {
        type: "text",
        read: oneOf(["stacked", "external"]),
        default: "stacked",
        fixed: "determines where the cluster's data is stored",
    },
    /** Number of etcd machines when `etcd` is `external`: 1, 3 or 5. */
    etcdNodes: { type: "number", read: wholeNumber, default: 3 },
    /** Number of nodes in the pool `worker`. Without any workers, the control planes run the workloads. */
    workerNodes: { type: "number", read: wholeNumber, default: 2 },
    /** Additional worker pools by name, each with `count` or `autoscaling`. See [pools](#pools-of-workers). */
    workerPools: {
        type: "map",
        read: workerPoolMap,
        default: {},
        example: "{gpu: {count: 2, labels: {example.com/gpu: a100}}}",
    },
    /**
     * Workers to remove, by name. Leave the pool's size unchanged: `workerNodes: 3` with `withoutNodes: [worker-2]`
     * gives worker-1 and worker-3.
     */
    withoutNodes: { type: "list of nodes", read: textList, default: [], example: "[worker-2]" },
    /**
     * Machines to replace once: nodes, etcd members, load balancers, `admin` or `bastion`. To repeat, remove the name
     * for one update. Ignored until the first update has completed.
     */
    replace: { type: "list of nodes", read: textList, default: [], example: "[control-plane-1]" },
    /**
     * Protects the cluster from being destroyed, and requires `confirmDeletion` for config changes that lose data. See
     * [protection](tasks/protection.md).
     */
    deletionProtection: { type: "boolean", read: trueOrFalse, default: false, example: "true" },
    /**
     * Confirms changes that lose data, by naming the pool, node or private key to delete. An entry confirms one update,
     * and may stay. A repeat needs the cluster's serial, as in `worker-2@7`. See [protection](tasks/protection.md).
     */
    confirmDeletion: { type: "list of text", read: textList, default: [], example: "[worker-2]" },
    /** How many nodes of the pool `worker` may be unavailable at a time; percentages are rounded up. */
    workerMaxUnavailable: { type: "number or percentage", read: word, default: "10%", example: "25%" },
    /** The `host` or `host:port` at which nodes reach the API server. */
    controlPlaneEndpoint: {
        type: "text",
        read: (value) => withPort(host(value)),
        absent: "the load balancer's address with port 6443",
        example: "api.example.com:6443",
        fixed: "sets a value that is written into every node and kubeconfig",
    },
    /**
     * Pod network CIDR, from which each node gets a /24. On platform `aws`, a node and its replacement briefly exist
     * together and need a /24 each. For [dual stack](networking.md#dual-stack), add an IPv6 CIDR after a comma.
     */
    podSubnet: {
        type: "CIDRs",
        read: subnets,
        default: "10.244.0.0/16",
        fixed: "determines the addresses of running pods",
    },
    /** Service network CIDR, /12 to /28. For dual stack, add an IPv6 CIDR after a comma. */
    serviceSubnet: {
        type: "CIDRs",
        read: subnets,
        default: "10.96.0.0/12",
        fixed: "determines the addresses of existing Services",
    },
    /** DNS domain of the cluster's Services. */
    dnsDomain: {
        type: "text",
        read: host,
        default: "cluster.local",
        fixed: "sets a value that is written into pods and certificates",
    },
    /** DNS servers to which CoreDNS forwards queries for external names. See [DNS forwarding](#dns-forwarding). */
    dnsUpstreams: {
        type: "list of text",
        read: dnsServers,
        absent: "the DNS servers that the nodes use",
        example: "[10.0.0.2, 10.0.0.3]",
        setting: restarts.coredns,
    },
    /** Maps a domain to the DNS servers that resolve it. See [DNS forwarding](#dns-forwarding). */
    dnsStubDomains: {
        type: "map of lists",
        read: dnsStubDomains,
        absent: "`{}`",
        example: "{corp.example.com: [10.0.0.53]}",
        setting: restarts.coredns,
    },
    /**
     * Additional names and addresses for the API server certificate. The control plane endpoint, 127.0.0.1 and
     * kubeadm's defaults are always included.
     */
    certSANs: {
        type: "list of text",
        read: (value) => textList(value).map(host),
        default: [],
        example: "[api.example.com]",
        setting: restarts.apiServer,
    },
    /**
     * Additional names and addresses for etcd's server and peer certificates. A change reissues them without a restart.
     */
    etcdCertSANs: {
        type: "list of text",
        read: (value) => textList(value).map(host),
        absent: "`[]`",
        example: "[etcd.example.com]",
        setting: { controlPlane: "etcd's certificates are reissued without a restart" },
    },
    /** Extra flags for kube-apiserver. See [flags](#flags-of-the-control-plane). */
    apiServerExtraArgs: {
        type: "map of flags",
        read: extraArgs,
        default: {},
        example: "{max-requests-inflight: 800}",
        setting: restarts.apiServer,
    },
    /** Extra flags for kube-controller-manager. */
    controllerManagerExtraArgs: {
        type: "map of flags",
        read: extraArgs,
        default: {},
        example: "{leader-elect-lease-duration: 30s}",
        setting: restarts.controllerManager,
    },
    /** Extra flags for kube-scheduler. */
    schedulerExtraArgs: {
        type: "map of flags",
        read: extraArgs,
        default: {},
        example: "{leader-elect-lease-duration: 30s}",
        setting: restarts.scheduler,
    },
    /** Extra flags for etcd. */
    etcdExtraArgs: {
        type: "map of flags",
        read: extraArgs,
        default: {},
        example: '{quota-backend-bytes: "8589934592"}',
        setting: restarts.etcd,
    },
    /** File contents for control plane pods, by name. They may be secrets. See [files for flags](#files-for-flags). */
    controlPlaneFiles: { type: "map of texts", read: textMap, default: {}, example: "{audit-policy.yaml: TEXT}" },
    /**
     * Host volumes for `apiServer`, `controllerManager` and `scheduler`, each with `name`, `hostPath`, `mountPath`, and
     * optionally `readOnly` and `pathType`. See [mounting host files](#files-for-flags).
     */
    extraVolumes: {
        type: "map of lists",
        read: extraVolumes,
        default: {},
        example: "{apiServer: [{name: audit, hostPath: /srv/audit, mountPath: /srv/audit}]}",
        setting: {},
    },
    /** Extra environment variables for `apiServer`, `controllerManager` and `scheduler`. Do not put secrets here. */
    extraEnvs: { type: "map of maps", read: extraEnvs, default: {}, example: '{scheduler: {GOGC: "90"}}', setting: {} },
    /** KubeletConfiguration fields for all nodes. */
    kubelet: { type: "map", read: anyMap, default: {}, example: "{maxPods: 50}", setting: restarts.kubelet },
    /** Extra flags for the kubelet on all nodes. See [kubelet flags](#kubelet-flags). */
    kubeletExtraArgs: { type: "map of flags", read: extraArgs, absent: "`{}`", example: "{max-pods: 200}" },
    /**
     * `external` if you install a cloud controller manager, otherwise `none`. To change it, also `replace` the running
     * nodes. See [cloud provider](#external-cloud-provider).
     */
    cloudProvider: { type: "text", read: oneOf(["external", "none"]), absent: "`none`", example: "external" },
    /** KubeProxyConfiguration fields for all nodes. */
    kubeProxy: {
        type: "map",
        read: anyMap,
        default: {},
        example: "{metricsBindAddress: 0.0.0.0:10249}",
        setting: restarts.kubeProxy,
    },
    /**
     * Mode of kube-proxy: `nftables`, `iptables`, `auto` or `none`. `auto` chooses [at creation](hosts.md#firewalls):
     * nftables from Kubernetes 1.37 if the first control plane supports it, otherwise iptables. `none` requires `cni:
     * cilium` or your own replacement; after switching, reboot the machines to clear old rules.
     */
    kubeProxyMode: {
        type: "text",
        read: oneOf(["auto", "nftables", "iptables", "none"], {
            ipvs: "is deprecated since Kubernetes 1.35 and will be removed; use nftables",
        }),
        default: "auto",
        example: "nftables",
        setting: { ...restarts.kubeProxy, instances: instanceRefreshText },
    },
    /** Node labels for all control planes. */
    controlPlaneLabels: { type: "map of text", read: labelMap, default: {}, example: "{example.com/pool: system}" },
    /** Node labels for the pool `worker`. */
    workerLabels: { type: "map of text", read: labelMap, default: {}, example: "{example.com/pool: general}" },
    /** Taints for all control planes. In a cluster without workers the default is `[]`. */
    controlPlaneTaints: {
        type: "list of taints",
        read: taintList,
        computed: "`[node-role.kubernetes.io/control-plane:NoSchedule]`",
        example: "[node-role.kubernetes.io/control-plane:NoSchedule]",
    },
    /**
     * Taints for the pool `worker`, as `key=value:Effect` or `key:Effect`. Effects are `NoSchedule`, `PreferNoSchedule`
     * and `NoExecute`.
     */
    workerTaints: {
        type: "list of taints",
        read: taintList,
        default: [],
        example: "[example.com/pool=batch:NoSchedule]",
    },
    /**
     * Settings of individual nodes, by machine name. `labels`, `taints` and `kubeletExtraArgs` are merged over the
     * pool's. `name` sets the node's [name in Kubernetes](#node-names).
     */
    nodes: { type: "map", read: nodeSettingsMap, default: {}, example: "{worker-1: {labels: {disk: ssd}}}" },
    /** kubeadm patches by file name. See [patches](#kubeadm-patches). */
    patches: {
        type: "map of text",
        read: textMap,
        default: {},
        example: '{kube-apiserver0+merge.yaml: "metadata: {labels: {team: platform}}"}',
        setting: {},
    },
    /** Pod network: `flannel`, `cilium`, or `none` to install one yourself. See [Cilium](networking.md#cilium). */
    cni: {
        type: "text",
        read: oneOf(["flannel", "cilium", "none"]),
        default: "flannel",
        fixed: "selects the network plugin of running pods",
    },
    /** Version and digest of Cilium's Helm chart. See [upgrading Cilium](networking.md#change-and-upgrade). */
    ciliumChart: {
        type: "text",
        read: ciliumChart,
        absent: `\`${defaultChart.version}\` for a new cluster`,
        example: `${defaultChart.version}@sha256:${defaultChart.sha256}`,
    },
    /** Helm values for the Cilium chart. */
    ciliumValues: { type: "map", read: anyMap, absent: "`{}`", example: "{hubble: {relay: {enabled: true}}}" },
    /** Whether to install a CronJob that renews [Hubble's certificates](networking.md#hubbles-certificates). */
    hubbleRenewal: { type: "boolean", read: trueOrFalse, absent: "`true` for a new cluster", example: "true" },
    /** Whether NetworkPolicies are enforced: `enforced` or `none`. See [network policies](#network-policies). */
    networkPolicies: {
        type: "text",
        read: oneOf(["enforced", "none"]),
        computed: "`none` with `cni: none`, else `enforced`",
        example: "enforced",
    },
    /** Whether metrics-server is installed: `installed` or `none`. See [metrics](#metrics). */
    metricsServer: { type: "text", read: oneOf(["installed", "none"]), default: "installed" },
    /**
     * Ingress controller to install: `traefik` or `none`. The load balancer forwards ports 80 and 443 to it. See
     * [ingress](apps.md#ingress).
     */
    ingress: { type: "text", read: oneOf(["traefik", "none"]), absent: "`none`", example: "traefik" },
    /**
     * Settings for `ingress: traefik`: `replicas`, `flags`, `image`, `address` and `maxConnections`. See
     * [ingress](apps.md#ingress).
     */
    traefik: { type: "map", read: traefik, absent: "`{}`", example: "{flags: {accesslog: true}}" },
    /** Installs the standard CRDs of Gateway API, and lets Traefik serve Gateways. See [Gateway API](apps.md#gateway-api). */
    gatewayApi: { type: "boolean", read: trueOrFalse, absent: "`false`", example: "true" },
    /** StorageClass for volumes on the nodes' own disks: `local-path` or `none`. See [volumes](apps.md#volumes). */
    storage: {
        type: "text",
        read: oneOf(["local-path", "none"]),
        absent: "`none`",
        example: "local-path",
        setting: {},
    },
    /**
     * Addresses, CIDRs or ranges that MetalLB assigns to Services of type LoadBalancer. They must be unused and in the
     * nodes' network. See [LoadBalancer Services](apps.md#loadbalancer-services).
     */
    loadBalancerAddresses: {
        type: "list of text",
        read: addressRanges,
        absent: "`[]`",
        example: "[172.30.0.200-172.30.0.220]",
    },
    /**
     * Manifests to apply in order, each with a `name` and one source: `url`, `file` or `yaml`. See
     * [charts and manifests](charts.md).
     */
    manifests: { type: "list of maps", read: manifests, absent: "`[]`", example: "[{name: shop, file: shop.yaml}]" },
    /** Helm charts to install in order, each with `name` and either `url` or `file`. See [charts and manifests](charts.md). */
    charts: { type: "list of maps", read: charts, absent: "`[]`", example: "[{name: shop, file: shop-1.0.0.tgz}]" },
    /** Secret values for `charts` and `manifests`, by chart or manifest name. See [secrets](charts.md#secrets). */
    addonSecrets: { type: "map of maps", read: addonSecrets, absent: "`{}`", secret: true },
    /**
     * Enables encryption of Secrets, an audit log, the `baseline` Pod Security Standard and CIS benchmark settings. See
     * [hardening](tasks/hardening.md).
     */
    hardened: { type: "boolean", read: trueOrFalse, absent: "`false`", example: "true", setting: {} },
    /**
     * Version of the key that encrypts Secrets in etcd: 0 disables encryption, and raising the number rotates the key.
     * See [encrypt Secrets](tasks/hardening.md#encrypt-secrets).
     */
    encryptionKeyVersion: {
        type: "number",
        read: wholeNumber,
        absent: "`1` with `hardened`, else `0`",
        example: "1",
        setting: {},
    },
    /**
     * Additional, revocable kubeconfigs by name. Each has a `role`, and optionally `namespaces` and a lifetime in
     * `days`. See [access](tasks/access.md).
     */
    kubeconfigs: {
        type: "map of maps",
        read: kubeconfigs,
        absent: "`{}`",
        example: "{shop: {role: edit, namespaces: [shop], days: 90}}",
    },
    /**
     * Whether the stack outputs include the administrator's kubeconfig, the SSH keys and the credentials for snapshots.
     * See [access](tasks/access.md).
     */
    adminOutputs: { type: "boolean", read: trueOrFalse, absent: "`true`", example: "false" },
    /**
     * Your own `ca`, `frontProxyCa`, `etcdCa` or `serviceAccountKey`, as PEM text. See
     * [your own CA](tasks/keys.md#use-your-own-ca).
     */
    pki: { type: "map", read: givenPki, absent: "generated keys", secret: true },
    /**
     * Algorithm of the CAs and keys that are generated for a new cluster or a rotation: `ECDSA-P256`, `ECDSA-P384`,
     * `RSA-2048`, `RSA-3072` or `RSA-4096`. See [key algorithms](tasks/keys.md#choose-an-algorithm).
     */
    keyAlgorithm: {
        type: "text",
        read: oneOf(["ECDSA-P256", "ECDSA-P384", "RSA-2048", "RSA-3072", "RSA-4096"]),
        absent: "the current algorithm, or `ECDSA-P256` for a new cluster",
        example: "RSA-2048",
    },
    /**
     * Rotates the CAs, the service account key and the keys that encrypt Secrets. A rotation has three phases: `trust`,
     * `sign` and `finish`. See [rotation](tasks/keys.md#rotate-all-keys).
     */
    rotation: { type: "map", read: rotation, absent: "none", example: "{version: 2, phase: trust}" },
    /**
     * Takes over an existing cluster (requires `platform: hosts`): `observe` leaves its nodes as they are, and `manage`
     * applies the configuration to them. See [adopt a cluster](tasks/adopt.md).
     */
    adoption: { type: "text", read: oneOf(["observe", "manage"]), absent: "none", example: "observe" },
    /** Whether nodes may use cgroup v1, which Kubernetes rejects by default since 1.35. */
    allowCgroupV1: {
        type: "boolean",
        read: trueOrFalse,
        computed: "`true` on platform `local`, else `false`",
        example: "false",
    },
    /** Kernel parameters for all nodes. See [kernel parameters](#kernel-parameters). */
    sysctls: {
        type: "map",
        read: sysctls,
        absent: "none",
        example: "{vm.max_map_count: 262144}",
        setting: {},
    },
    /** Extra containerd configuration in TOML, for all nodes. See [containerd](#container-runtime). */
    containerd: { type: "TOML", read: text, default: "", example: "oom_score = -500", setting: restarts.containerd },
    /**
     * Registry and path from which nodes pull the control plane, etcd, kube-proxy, CoreDNS and pause images. See
     * [image repository](#image-repository).
     */
    imageRepository: {
        type: "text",
        read: imageRepository,
        absent: "`registry.k8s.io`",
        example: "registry.example.com/kubernetes",
        fixed: "determines the image names on running nodes (to pull from elsewhere, use registryMirrors)",
    },
    /** Mirror URLs by registry. See [registry mirrors](#mirrors-of-registries). */
    registryMirrors: {
        type: "map of lists",
        read: registryMirrors,
        default: {},
        example: "{docker.io: [https://mirror.example.com]}",
    },
    /** CA certificates of registries and mirrors, by host. See [registry CAs](#cas-of-registries). */
    registryCas: { type: "map of texts", read: registryCas, default: {} },
    /** Credentials for registries and mirrors, by host. See [registry logins](#logins-of-registries). */
    registryLogins: { type: "map of logins", read: registryLogins, default: {}, secret: true },
    /**
     * HTTP proxy through which machines download binaries, packages and images. A URL with credentials must be set as a
     * secret. Not supported with autoscaling pools. See [closed networks](closed-networks.md#a-proxy).
     */
    httpProxy: {
        type: "URL",
        read: httpProxy,
        absent: "none",
        example: "http://proxy.example.com:3128",
        secretIf: /@/,
    },
    /**
     * Domains, addresses and CIDRs that bypass `httpProxy`. The cluster's own networks and domains always bypass it.
     */
    noProxy: {
        type: "list of text",
        read: noProxy,
        absent: "the private IPv4 ranges and the servers named in `mirror` and `registryMirrors`",
        example: "[example.com, 10.0.0.0/8]",
    },
    /** Extra lines for haproxy.cfg, by section. See [the load balancer](#the-load-balancer). */
    haproxy: {
        type: "map of lines",
        read: haproxy,
        default: {},
        example: "{defaults: timeout client 1h}",
        setting: {},
    },
    /** `pulumi up` renews kubeadm's certificates if they expire within this many days (1 to 300). */
    renewCertificatesBefore: { type: "number", read: wholeNumber, default: 90 },
    /**
     * Scheduled snapshots on each etcd member: `every` is the interval (5m, 10m, 15m, 20m, 30m, 1h, 2h, 3h, 4h, 6h, 8h,
     * 12h, 24h or `never`), and `keep` is how many are kept (1 to 1000, including unscheduled snapshots). See
     * [snapshots](tasks/backup-and-restore.md). The fields `to`, `endpoint`, `region` and `ca` configure
     * [S3 uploads](tasks/backup-and-restore.md#snapshots-in-s3).
     */
    etcdSnapshots: { type: "map", read: etcdSnapshots, default: etcdSnapshots({}), example: "{every: 1h, keep: 48}" },
    /** The `accessKeyId` and `secretAccessKey` that machines use to upload etcd snapshots to S3. */
    etcdSnapshotsLogin: { type: "map", read: s3Login, absent: "the machines' IAM role on AWS", secret: true },
    /** The `accessKeyId` and `secretAccessKey` for downloading snapshots from S3. Never sent to machines. */
    etcdSnapshotsReadLogin: {
        type: "map",
        read: s3Login,
        absent: "`etcdSnapshotsLogin` if set, otherwise your AWS credentials",
        secret: true,
    },
    /** Encryption key for etcd snapshots in S3, as 64 hexadecimal digits. */
    etcdSnapshotsKey: { type: "text", read: snapshotsKey, absent: "a key generated by the stack", secret: true },
    /**
     * The etcd snapshot to restore: a path on this computer or an `s3://` URL. A new value makes the next `pulumi up`
     * rebuild all machines and restore the snapshot.
     */
    restoreFrom: {
        type: "path",
        read: (value) => (isInS3(text(value)) ? s3Url(value) : localPath(value)),
        absent: "none",
        example: ".state/dev/backups/etcd-20261121T130049Z-manual.db",
    },
    /** Name of another cluster whose snapshot `restoreFrom` may restore. */
    restoreFromCluster: { type: "text", read: word, absent: "none", example: "production" },
    /**
     * Base URL (`https://`, `http://` or `file://`) of a download mirror. The CLI's tools come from it too; with
     * `file://`, only on platform `local`.
     */
    mirror: {
        type: "URL",
        read: (value) => url(value).replace(/\/+$/, ""),
        absent: "the upstream download sites",
        example: "https://mirror.example.com",
    },
} as const satisfies Keys;

/** All config keys. */
export const keys = { ...clusterKeys, ...localKeys, ...hostsKeys, ...awsKeys } as const;

/** The config keys that the `KubeadmCluster` component accepts as arguments. */
export const argumentKeys = Object.keys({ ...clusterKeys, ...hostsKeys }).filter(
    // The component has no use for these keys: it gets existing machines, whose names give their roles.
    // `adminOutputs` affects only stack outputs.
    (key) =>
        !["platform", "controlPlaneNodes", "workerNodes", "withoutNodes", "etcd", "etcdNodes", "adminOutputs"].includes(
            key,
        ),
);

function withPort(endpoint: string): string {
    return endpoint.includes(":") ? endpoint : `${endpoint}:${apiServerPort}`;
}

function localPath(value: Json): string {
    const path = text(value);
    if (path.startsWith("~")) {
        throw new Error(`"${path}" begins with ~, which only a shell expands; write the full path`);
    }
    return path;
}
