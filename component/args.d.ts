/* eslint-disable @typescript-eslint/no-explicit-any -- what Pulumi makes schemas with does not know `unknown` */
import type * as pulumi from "@pulumi/pulumi";

/** A machine that is reached over SSH by a user who may use sudo without a password. */
export interface KubeadmHost {
    /** IPv4 address under which the other machines reach it. */
    address: pulumi.Input<string>;
    /** Its SSH host key: "ssh-ed25519 AAAA...", or a key pair's `publicKeyOpenssh`. */
    hostKey: pulumi.Input<string>;
    /** Name or address under which the program reaches it. @default its address */
    host?: pulumi.Input<string>;
    /** @default 22 */
    port?: pulumi.Input<number>;
    /** @default root */
    user?: pulumi.Input<string>;
}

/** The keys of docs/configuration.md. Written by `npm run fix` from their records. */
export interface KubeadmClusterArgs {
    /**
     * DNS label that names the cluster in kubeconfigs.
     */
    clusterName?: pulumi.Input<string>;
    /**
     * Three numbers, 1.35 to 1.37; not below 1.35.5 or 1.36.1, whose `kubeadm init` may not finish behind a load
     * balancer.
     * @default 1.37.1
     */
    kubernetesVersion?: pulumi.Input<string>;
    /**
     * More pools of workers: name to `count` or `autoscaling`, `labels`, `taints`, `kubelet`, `containerd`,
     * `cpus`, `memory` and `maxUnavailable`.
     */
    workerPools?: pulumi.Input<Record<string, any>>;
    /**
     * Add a name here to replace that machine once, when the first update has ended: a node, a member of etcd,
     * `load-balancer`, `admin` or `bastion`.
     */
    replace?: pulumi.Input<pulumi.Input<string>[]>;
    /**
     * How many nodes of the pool `worker` may be out of service at a time; percentages are rounded up.
     * @default 10%
     */
    workerMaxUnavailable?: pulumi.Input<string>;
    /**
     * `host` or `host:port` under which nodes reach the API server.
     */
    controlPlaneEndpoint?: pulumi.Input<string>;
    /**
     * Network of the pods. Each node gets a /24; on platform `aws` a node that is being replaced has two for a
     * while.
     * @default 10.244.0.0/16
     */
    podSubnet?: pulumi.Input<string>;
    /**
     * Network of the Services, /12 to /28.
     * @default 10.96.0.0/12
     */
    serviceSubnet?: pulumi.Input<string>;
    /**
     * DNS domain of the Services.
     * @default cluster.local
     */
    dnsDomain?: pulumi.Input<string>;
    /**
     * More names and addresses for the API server's certificate, beside the endpoint, 127.0.0.1 and kubeadm's own.
     */
    certSANs?: pulumi.Input<pulumi.Input<string>[]>;
    /**
     * Flags of kube-apiserver.
     */
    apiServerExtraArgs?: pulumi.Input<Record<string, any>>;
    /**
     * Flags of kube-controller-manager.
     */
    controllerManagerExtraArgs?: pulumi.Input<Record<string, any>>;
    /**
     * Flags of kube-scheduler.
     */
    schedulerExtraArgs?: pulumi.Input<Record<string, any>>;
    /**
     * Flags of etcd.
     */
    etcdExtraArgs?: pulumi.Input<Record<string, any>>;
    /**
     * Files for flags of the control plane by name, which may be secrets.
     */
    controlPlaneFiles?: pulumi.Input<Record<string, any>>;
    /**
     * kubeadm's extraVolumes of `apiServer`, `controllerManager` and `scheduler`.
     */
    extraVolumes?: pulumi.Input<Record<string, any>>;
    /**
     * Environment variables of the same, by name; they are no place for secrets.
     */
    extraEnvs?: pulumi.Input<Record<string, any>>;
    /**
     * Fields of KubeletConfiguration, for all nodes.
     */
    kubelet?: pulumi.Input<Record<string, any>>;
    /**
     * Fields of KubeProxyConfiguration, for all nodes.
     */
    kubeProxy?: pulumi.Input<Record<string, any>>;
    /**
     * `nftables`, `iptables`, or `auto`: nftables if the first control plane can when the cluster is made, else
     * iptables; it stays so. `none` makes no kube-proxy, for a pod network that does its work; it takes `cni:
     * cilium` or `cni: none`. Where one ran, restart the machines: its rules stay until then.
     * @default auto
     */
    kubeProxyMode?: pulumi.Input<string>;
    /**
     * Labels of all control planes.
     */
    controlPlaneLabels?: pulumi.Input<Record<string, any>>;
    /**
     * Labels of the pool `worker`.
     */
    workerLabels?: pulumi.Input<Record<string, any>>;
    /**
     * Taints of all control planes. Without workers the default is `[]`.
     */
    controlPlaneTaints?: pulumi.Input<pulumi.Input<string>[]>;
    /**
     * Taints of the pool `worker`.
     */
    workerTaints?: pulumi.Input<pulumi.Input<string>[]>;
    /**
     * Node name to `labels` and `taints` that are added to those of its pool.
     */
    nodes?: pulumi.Input<Record<string, any>>;
    /**
     * Name of a kubeadm patch file to its text.
     */
    patches?: pulumi.Input<Record<string, any>>;
    /**
     * Pod network: `flannel`, `cilium`, or `none` to install one yourself.
     * @default flannel
     */
    cni?: pulumi.Input<string>;
    /**
     * Version and digest of Cilium's Helm chart.
     */
    ciliumChart?: pulumi.Input<string>;
    /**
     * Values of Cilium's Helm chart.
     */
    ciliumValues?: pulumi.Input<Record<string, any>>;
    /**
     * Whether NetworkPolicies are `enforced`, or `none` is.
     */
    networkPolicies?: pulumi.Input<string>;
    /**
     * Whether metrics-server is `installed`, or `none` is.
     * @default installed
     */
    metricsServer?: pulumi.Input<string>;
    /**
     * Whether the cluster has encrypted Secrets, an audit log, the Pod Security Standard `baseline` and the
     * settings of the CIS benchmark.
     */
    hardened?: pulumi.Input<boolean>;
    /**
     * Version of the key that encrypts Secrets in etcd: 0 for none, and a higher number for a new key.
     */
    encryptionKeyVersion?: pulumi.Input<number>;
    /**
     * Whether nodes may run on cgroup v1, which Kubernetes otherwise refuses since 1.35.
     */
    allowCgroupV1?: pulumi.Input<boolean>;
    /**
     * Kernel parameters of all nodes.
     */
    sysctls?: pulumi.Input<Record<string, any>>;
    /**
     * Settings of containerd, for all nodes.
     */
    containerd?: pulumi.Input<string>;
    /**
     * Registry to URLs of mirrors that containerd asks before it.
     */
    registryMirrors?: pulumi.Input<Record<string, any>>;
    /**
     * Certificates of the CAs of registries and mirrors by their host.
     */
    registryCas?: pulumi.Input<Record<string, any>>;
    /**
     * Logins of registries and mirrors by their host.
     */
    registryLogins?: pulumi.Input<Record<string, any>>;
    /**
     * Proxy through which machines get programs, packages and images. With a login it must be a secret.
     */
    httpProxy?: pulumi.Input<string>;
    /**
     * Domains, addresses and CIDRs that machines reach without `httpProxy`, beside those of the cluster.
     */
    noProxy?: pulumi.Input<pulumi.Input<string>[]>;
    /**
     * Lines for sections of haproxy.cfg.
     */
    haproxy?: pulumi.Input<Record<string, any>>;
    /**
     * Days before their end from which an update renews kubeadm's certificates, 1 to 300.
     * @default 90
     */
    renewCertificatesBefore?: pulumi.Input<number>;
    /**
     * Snapshots of etcd on each of its members: `every` 5m to 24h or `never`, and how many of all kinds it keeps,
     * 1 to 1000. `to`, `endpoint`, `region` and `ca` send them to S3.
     * @default {every: 6h, keep: 28}
     */
    etcdSnapshots?: pulumi.Input<Record<string, any>>;
    /**
     * `accessKeyId` and `secretAccessKey` with which machines write snapshots to S3.
     */
    etcdSnapshotsLogin?: pulumi.Input<Record<string, any>>;
    /**
     * The login with which this computer reads snapshots in S3. No machine gets it.
     */
    etcdSnapshotsReadLogin?: pulumi.Input<Record<string, any>>;
    /**
     * 64 hexadecimal digits that encrypt snapshots in S3.
     */
    etcdSnapshotsKey?: pulumi.Input<string>;
    /**
     * Path of a snapshot of etcd on this computer, or its `s3://` URL. Setting it rebuilds all machines once, with
     * that snapshot as the cluster's data.
     */
    restoreFrom?: pulumi.Input<string>;
    /**
     * `https://`, `http://` or `file://` URL that stands for all download sites; on platform `local` it is what
     * `npm start` downloads from.
     */
    mirror?: pulumi.Input<string>;
    /**
     * The machines of platform `hosts` by name: `address`, `host`, `port`, `user` and `hostKey`.
     */
    hosts: Record<string, KubeadmHost>;
    /**
     * A free address of the network of `hosts`, for the API. It moves between `load-balancer` and
     * `load-balancer-2`, or with `admin` between the control planes.
     */
    virtualAddress?: pulumi.Input<string>;
    /**
     * The private key that opens them; `npm run pulumi -- config set --secret hostsKey < FILE`.
     */
    hostsKey: pulumi.Input<string>;
    /**
     * `load-balancer` or `admin`, when your computer reaches the other machines of `hosts` over that one only.
     */
    hostsBastion?: pulumi.Input<string>;
}
