name: pulumi-kubeadm
description: A highly available Kubernetes cluster with kubeadm
runtime:
  name: nodejs
  options:
    packagemanager: npm
    typescript: false
main: main.js
template:
  description: A highly available Kubernetes cluster with kubeadm, on this computer, on existing machines or on AWS
  quickstart: |
    Run `npm start` instead. It installs what is missing, then creates the cluster of Pulumi.dev.yaml on this computer.
    If you copied a clone that is in use, first delete .state and node_modules here: .state controls the clusters of that clone.
# An empty default means "not set". Without a default, Pulumi would require a value.
config:
  platform:
    description: "Where the machines come from: local (containers on this computer), hosts (existing machines) or aws (EC2 instances); for example local"
    default: ""
  clusterName:
    description: Name of the cluster in kubeconfigs; for example prod-1
    default: ""
  kubernetesVersion:
    description: Kubernetes version, including the patch number; for example 1.37.3
    default: ""
  software:
    description: "Versions and checksums of the other programs and images, by name; for example {containerd: 2.3.9, runc: 1.4.5}"
    default: ""
  controlPlaneNodes:
    description: "Number of control planes: 1, 3, 5 or 7; for example 3"
    default: 3
  etcd:
    description: "Where etcd runs: stacked on the control planes, or external on dedicated machines; for example stacked"
    default: stacked
  etcdNodes:
    description: "Number of etcd machines when etcd is external: 1, 3 or 5; for example 3"
    default: 3
  workerNodes:
    description: Number of nodes in the pool worker; for example 2
    default: 2
  workerPools:
    description: "Additional worker pools by name, each with count or autoscaling; for example {gpu: {count: 2, labels: {example.com/gpu: a100}}}"
    default: {}
  withoutNodes:
    description: Workers to remove, by name; for example [worker-2]
    default: []
  replace:
    description: "Machines to replace once: nodes, etcd members, load balancers, admin or bastion; for example [control-plane-1]"
    default: []
  deletionProtection:
    description: Protects the cluster from being destroyed, and requires confirmDeletion for config changes that lose data; for example true
    default: false
  confirmDeletion:
    description: Confirms changes that lose data, by naming the pool, node or private key to delete; for example [worker-2]
    default: []
  workerMaxUnavailable:
    description: How many nodes of the pool worker may be unavailable at a time; percentages are rounded up; for example 25%
    default: 10%
  controlPlaneEndpoint:
    description: The host or host:port at which nodes reach the API server; for example api.example.com:6443
    default: ""
  podSubnet:
    description: Pod network CIDR, from which each node gets a /24; for example 10.244.0.0/16
    default: 10.244.0.0/16
  serviceSubnet:
    description: Service network CIDR, /12 to /28; for example 10.96.0.0/12
    default: 10.96.0.0/12
  dnsDomain:
    description: DNS domain of the cluster's Services; for example cluster.local
    default: cluster.local
  dnsUpstreams:
    description: DNS servers to which CoreDNS forwards queries for external names; for example [10.0.0.2, 10.0.0.3]
    default: ""
  dnsStubDomains:
    description: "Maps a domain to the DNS servers that resolve it; for example {corp.example.com: [10.0.0.53]}"
    default: ""
  certSANs:
    description: Additional names and addresses for the API server certificate; for example [api.example.com]
    default: []
  etcdCertSANs:
    description: Additional names and addresses for etcd's server and peer certificates; for example [etcd.example.com]
    default: ""
  apiServerExtraArgs:
    description: "Extra flags for kube-apiserver; for example {max-requests-inflight: 800}"
    default: {}
  controllerManagerExtraArgs:
    description: "Extra flags for kube-controller-manager; for example {leader-elect-lease-duration: 30s}"
    default: {}
  schedulerExtraArgs:
    description: "Extra flags for kube-scheduler; for example {leader-elect-lease-duration: 30s}"
    default: {}
  etcdExtraArgs:
    description: 'Extra flags for etcd; for example {quota-backend-bytes: "8589934592"}'
    default: {}
  controlPlaneFiles:
    description: "File contents for control plane pods, by name; for example {audit-policy.yaml: TEXT}"
    default: {}
  extraVolumes:
    description: "Host volumes for apiServer, controllerManager and scheduler, each with name, hostPath, mountPath, and optionally readOnly and pathType; for example {apiServer: [{name: audit, hostPath: /srv/audit, mountPath: /srv/audit}]}"
    default: {}
  extraEnvs:
    description: 'Extra environment variables for apiServer, controllerManager and scheduler; for example {scheduler: {GOGC: "90"}}'
    default: {}
  kubelet:
    description: "KubeletConfiguration fields for all nodes; for example {maxPods: 50}"
    default: {}
  kubeletExtraArgs:
    description: "Extra flags for the kubelet on all nodes; for example {max-pods: 200}"
    default: ""
  cloudProvider:
    description: external if you install a cloud controller manager, otherwise none; for example external
    default: ""
  kubeProxy:
    description: "KubeProxyConfiguration fields for all nodes; for example {metricsBindAddress: 0.0.0.0:10249}"
    default: {}
  kubeProxyMode:
    description: "Mode of kube-proxy: nftables, iptables, auto or none; for example nftables"
    default: auto
  controlPlaneLabels:
    description: "Node labels for all control planes; for example {example.com/pool: system}"
    default: {}
  workerLabels:
    description: "Node labels for the pool worker; for example {example.com/pool: general}"
    default: {}
  controlPlaneTaints:
    description: Taints for all control planes; for example [node-role.kubernetes.io/control-plane:NoSchedule]
    default: ""
  workerTaints:
    description: Taints for the pool worker, as key=value:Effect or key:Effect; for example [example.com/pool=batch:NoSchedule]
    default: []
  nodes:
    description: "Settings of individual nodes, by machine name; for example {worker-1: {labels: {disk: ssd}}}"
    default: {}
  patches:
    description: 'kubeadm patches by file name; for example {kube-apiserver0+merge.yaml: "metadata: {labels: {team: platform}}"}'
    default: {}
  cni:
    description: "Pod network: flannel, cilium, or none to install one yourself; for example flannel"
    default: flannel
  ciliumChart:
    description: Version and digest of Cilium's Helm chart; for example 1.20.5@sha256:0c7592eb75179ecf46dd3ec22145916f0164c4401214ea15afb5b230b1d11a21
    default: ""
  ciliumValues:
    description: "Helm values for the Cilium chart; for example {hubble: {relay: {enabled: true}}}"
    default: ""
  hubbleRenewal:
    description: Whether to install a CronJob that renews Hubble's certificates; for example true
    default: ""
  networkPolicies:
    description: "Whether NetworkPolicies are enforced: enforced or none; for example enforced"
    default: ""
  metricsServer:
    description: "Whether metrics-server is installed: installed or none; for example installed"
    default: installed
  ingress:
    description: "Ingress controller to install: traefik or none; for example traefik"
    default: ""
  traefik:
    description: "Settings for ingress: traefik: replicas, flags, image, address and maxConnections; for example {flags: {accesslog: true}}"
    default: ""
  gatewayApi:
    description: Installs the standard CRDs of Gateway API, and lets Traefik serve Gateways; for example true
    default: ""
  storage:
    description: "StorageClass for volumes on the nodes' own disks: local-path or none; for example local-path"
    default: ""
  loadBalancerAddresses:
    description: Addresses, CIDRs or ranges that MetalLB assigns to Services of type LoadBalancer; for example [172.30.0.200-172.30.0.220]
    default: ""
  manifests:
    description: "Manifests to apply in order, each with a name and one source: url, file or yaml; for example [{name: shop, file: shop.yaml}]"
    default: ""
  charts:
    description: "Helm charts to install in order, each with name and either url or file; for example [{name: shop, file: shop-1.0.0.tgz}]"
    default: ""
  addonSecrets:
    description: Secret values for charts and manifests, by chart or manifest name; set it with pulumi config set --secret addonSecrets
    default: ""
  hardened:
    description: Enables encryption of Secrets, an audit log, the baseline Pod Security Standard and CIS benchmark settings; for example true
    default: ""
  encryptionKeyVersion:
    description: "Version of the key that encrypts Secrets in etcd: 0 disables encryption, and raising the number rotates the key; for example 1"
    default: ""
  kubeconfigs:
    description: "Additional, revocable kubeconfigs by name; for example {shop: {role: edit, namespaces: [shop], days: 90}}"
    default: ""
  adminOutputs:
    description: Whether the stack outputs include the administrator's kubeconfig, the SSH keys and the credentials for snapshots; for example false
    default: ""
  pki:
    description: Your own ca, frontProxyCa, etcdCa or serviceAccountKey, as PEM text; set it with pulumi config set --secret pki
    default: ""
  keyAlgorithm:
    description: "Algorithm of the CAs and keys that are generated for a new cluster or a rotation: ECDSA-P256, ECDSA-P384, RSA-2048, RSA-3072 or RSA-4096; for example RSA-2048"
    default: ""
  rotation:
    description: "Rotates the CAs, the service account key and the keys that encrypt Secrets; for example {version: 2, phase: trust}"
    default: ""
  adoption:
    description: "Takes over an existing cluster (requires platform: hosts): observe leaves its nodes as they are, and manage applies the configuration to them; for example observe"
    default: ""
  allowCgroupV1:
    description: Whether nodes may use cgroup v1, which Kubernetes rejects by default since 1.35; for example false
    default: ""
  sysctls:
    description: "Kernel parameters for all nodes; for example {vm.max_map_count: 262144}"
    default: ""
  containerd:
    description: Extra containerd configuration in TOML, for all nodes; for example oom_score = -500
    default: ""
  imageRepository:
    description: Registry and path from which nodes pull the control plane, etcd, kube-proxy, CoreDNS and pause images; for example registry.example.com/kubernetes
    default: ""
  registryMirrors:
    description: "Mirror URLs by registry; for example {docker.io: [https://mirror.example.com]}"
    default: {}
  registryCas:
    description: CA certificates of registries and mirrors, by host
    default: {}
  registryLogins:
    description: Credentials for registries and mirrors, by host; set it with pulumi config set --secret registryLogins
    default: {}
  httpProxy:
    description: HTTP proxy through which machines download binaries, packages and images; for example http://proxy.example.com:3128
    default: ""
  noProxy:
    description: Domains, addresses and CIDRs that bypass httpProxy; for example [example.com, 10.0.0.0/8]
    default: ""
  haproxy:
    description: "Extra lines for haproxy.cfg, by section; for example {defaults: timeout client 1h}"
    default: {}
  renewCertificatesBefore:
    description: pulumi up renews kubeadm's certificates if they expire within this many days (1 to 300); for example 90
    default: 90
  etcdSnapshots:
    description: "Scheduled snapshots on each etcd member: every is the interval (5m, 10m, 15m, 20m, 30m, 1h, 2h, 3h, 4h, 6h, 8h, 12h, 24h or never), and keep is how many are kept (1 to 1000, including unscheduled snapshots); for example {every: 1h, keep: 48}"
    default:
      every: 6h
      keep: 28
  etcdSnapshotsLogin:
    description: The accessKeyId and secretAccessKey that machines use to upload etcd snapshots to S3; set it with pulumi config set --secret etcdSnapshotsLogin
    default: ""
  etcdSnapshotsReadLogin:
    description: The accessKeyId and secretAccessKey for downloading snapshots from S3; set it with pulumi config set --secret etcdSnapshotsReadLogin
    default: ""
  etcdSnapshotsKey:
    description: Encryption key for etcd snapshots in S3, as 64 hexadecimal digits; set it with pulumi config set --secret etcdSnapshotsKey
    default: ""
  restoreFrom:
    description: "The etcd snapshot to restore: a path on this computer or an s3:// URL; for example .state/dev/backups/etcd-20261121T130049Z-manual.db"
    default: ""
  restoreFromCluster:
    description: Name of another cluster whose snapshot restoreFrom may restore; for example production
    default: ""
  mirror:
    description: Base URL (https://, http:// or file://) of a download mirror; for example https://mirror.example.com
    default: ""
  localSubnet:
    description: CIDR of the Docker network for platform local, /16 to /24; for example 172.30.0.0/24
    default: 172.30.0.0/24
  localApiPort:
    description: Localhost port that forwards to the API server on platforms local and aws (through a tunnel on aws); for example 16443
    default: 16443
  localInternet:
    description: Whether the machines and pods of platform local reach what this computer reaches; for example false
    default: ""
  localHttpPort:
    description: Localhost port for HTTP ingress traffic on platform local; for example 18080
    default: 18080
  localHttpsPort:
    description: Localhost port for HTTPS ingress traffic on platform local; for example 18443
    default: 18443
  localLoadBalancers:
    description: "Number of load balancers on platform local: 1, or 2 that share a virtual IP; for example 1"
    default: 1
  localSshPort:
    description: Localhost port for SSH access on platform local; for example 16022
    default: ""
  hosts:
    description: "The existing machines to use on platform hosts, keyed by name; for example {worker-1: {address: 10.0.0.21, hostKey: ssh-ed25519 AAAA}}"
    default: {}
  virtualAddress:
    description: "Virtual IP for the API server: an unused address in the machines' network; for example 10.0.0.10"
    default: ""
  hostsKey:
    description: SSH private key for all machines in hosts; set it with pulumi config set --secret hostsKey
    default: ""
  hostsAgent:
    description: Whether to authenticate with your SSH agent instead of hostsKey on platform hosts; for example true
    default: ""
  hostsBastion:
    description: "The machine to use as the SSH jump host: load-balancer or admin; for example load-balancer"
    default: ""
  hostsJumpHost:
    description: "Your own SSH jump host for all machines: host, hostKey, and optionally user and port; for example {host: jump.example.com, user: ops, hostKey: ssh-ed25519 AAAA}"
    default: ""
  awsZones:
    description: The availability zones to use on platform aws; for example [eu-central-1a, eu-central-1b, eu-central-1c]
    default: []
  awsVpc:
    description: "The VPC on platform aws; for example {cidr: 10.0.0.0/16, nat: single}"
    default:
      cidr: 10.0.0.0/16
      nat: zonal
  awsAllowedCidrs:
    description: CIDRs that may connect to the bastion and, if it is enabled, to the public API endpoint; for example [203.0.113.7/32]
    default: []
  awsBastion:
    description: "An existing bastion to use instead of creating one; for example {host: 203.0.113.9, user: admin, hostKey: ssh-ed25519 AAAA, from: sg-0a1b2c3d}"
    default: ""
  awsBastionKey:
    description: SSH private key for awsBastion; set it with pulumi config set --secret awsBastionKey
    default: ""
  awsPublicEndpoint:
    description: Whether to add an internet-facing load balancer for the API server; for example false
    default: false
  awsPublicIngress:
    description: Whether the ingress load balancer is internet-facing; for example true
    default: ""
  awsIngressCidrs:
    description: CIDRs that may connect to the ingress load balancer (ports 80 and 443); for example [0.0.0.0/0]
    default: ""
  awsArchitecture:
    description: "CPU architecture of the EC2 instances: arm64 or amd64; for example arm64"
    default: arm64
  awsImage:
    description: "Image for new EC2 instances: debian-13, ubuntu-24.04 or an AMI id; for example debian-13"
    default: debian-13
  awsMachines:
    description: "EC2 settings, keyed by pool name, etcd or bastion; for example {worker: {type: m7g.xlarge, disk: 100, spot: true}}"
    default: {}
  awsAddons:
    description: "AWS addons to install: cloud-controller, ecr and ebs-csi; for example [cloud-controller, ecr, ebs-csi]"
    default: []
