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
    If the template was a clone in use, first delete .state and node_modules in this copy: .state controls its clusters.
# An empty default stands for "not set": Pulumi would otherwise insist on a value.
config:
  platform:
    description: "Where the machines come from: local, containers on this computer, hosts, existing machines, or aws, EC2 instances; for example local"
    default: local
  clusterName:
    description: DNS label that names the cluster in kubeconfigs; for example prod-1
    default: ""
  kubernetesVersion:
    description: Three numbers, 1.35 to 1.37; not below 1.35.5 or 1.36.1, whose kubeadm init may not finish behind a load balancer; for example 1.37.1
    default: 1.37.1
  controlPlaneNodes:
    description: "Control planes, each with a member of etcd unless it is external: 1, 3, 5 or 7; for example 3"
    default: 3
  etcd:
    description: stacked on the control planes, or external on machines of its own; for example stacked
    default: stacked
  etcdNodes:
    description: "Machines of external etcd: 1, 3 or 5; for example 3"
    default: 3
  workerNodes:
    description: Nodes of the pool worker, 0 or more; for example 2
    default: 2
  workerPools:
    description: "More pools of workers: name to count or autoscaling, labels, taints, kubelet, containerd, cpus, memory and maxUnavailable; for example {gpu: {count: 2, labels: {example.com/gpu: a100}}}"
    default: {}
  withoutNodes:
    description: Workers to take out although the counts include them; for example [worker-2]
    default: []
  replace:
    description: "Add a name here to replace that machine once, when the first update has ended: a node, a member of etcd, load-balancer, admin or bastion; for example [control-plane-1]"
    default: []
  workerMaxUnavailable:
    description: How many nodes of the pool worker may be out of service at a time; percentages are rounded up; for example 25%
    default: 10%
  controlPlaneEndpoint:
    description: host or host:port under which nodes reach the API server; for example api.example.com:6443
    default: ""
  podSubnet:
    description: Network of the pods; for example 10.244.0.0/16
    default: 10.244.0.0/16
  serviceSubnet:
    description: Network of the Services, /12 to /28; for example 10.96.0.0/12
    default: 10.96.0.0/12
  dnsDomain:
    description: DNS domain of the Services; for example cluster.local
    default: cluster.local
  certSANs:
    description: More names and addresses for the API server's certificate, beside the endpoint, 127.0.0.1 and kubeadm's own; for example [api.example.com]
    default: []
  apiServerExtraArgs:
    description: "Flags of kube-apiserver; for example {max-requests-inflight: 800}"
    default: {}
  controllerManagerExtraArgs:
    description: "Flags of kube-controller-manager; for example {leader-elect-lease-duration: 30s}"
    default: {}
  schedulerExtraArgs:
    description: "Flags of kube-scheduler; for example {leader-elect-lease-duration: 30s}"
    default: {}
  etcdExtraArgs:
    description: 'Flags of etcd; for example {quota-backend-bytes: "8589934592"}'
    default: {}
  controlPlaneFiles:
    description: "Files for flags of the control plane by name, which may be secrets; for example {audit-policy.yaml: TEXT}"
    default: {}
  extraVolumes:
    description: "kubeadm's extraVolumes of apiServer, controllerManager and scheduler; for example {apiServer: [{name: audit, hostPath: /srv/audit, mountPath: /srv/audit}]}"
    default: {}
  extraEnvs:
    description: 'Environment variables of the same, by name; they are no place for secrets; for example {scheduler: {GOGC: "90"}}'
    default: {}
  kubelet:
    description: "Fields of KubeletConfiguration, for all nodes; for example {maxPods: 50}"
    default: {}
  kubeProxy:
    description: "Fields of KubeProxyConfiguration, for all nodes; for example {metricsBindAddress: 0.0.0.0:10249}"
    default: {}
  kubeProxyMode:
    description: "nftables, iptables, or auto: nftables if the first control plane can when the cluster is made, else iptables; it stays so; for example nftables"
    default: auto
  controlPlaneLabels:
    description: "Labels of all control planes; for example {example.com/pool: system}"
    default: {}
  workerLabels:
    description: "Labels of the pool worker; for example {example.com/pool: general}"
    default: {}
  controlPlaneTaints:
    description: Taints of all control planes; for example [node-role.kubernetes.io/control-plane:NoSchedule]
    default: ""
  workerTaints:
    description: Taints of the pool worker; for example [example.com/pool=batch:NoSchedule]
    default: []
  nodes:
    description: "Node name to labels and taints that are added to those of its pool; for example {worker-1: {labels: {disk: ssd}}}"
    default: {}
  patches:
    description: 'Name of a kubeadm patch file to its text; for example {kube-apiserver0+merge.yaml: "metadata: {labels: {team: platform}}"}'
    default: {}
  cni:
    description: "Pod network: flannel, cilium, or none to install one yourself; for example flannel"
    default: flannel
  ciliumChart:
    description: Version and digest of Cilium's Helm chart; for example 1.20.0@sha256:c5f013912360d1a334f44ef25f36da59ba3414cdb48f466ee12d0c4fdff27883
    default: ""
  ciliumValues:
    description: "Values of Cilium's Helm chart; for example {hubble: {relay: {enabled: true}}}"
    default: ""
  networkPolicies:
    description: Whether NetworkPolicies are enforced, or none is; for example enforced
    default: ""
  metricsServer:
    description: Whether metrics-server is installed, or none is; for example installed
    default: installed
  hardened:
    description: Whether the cluster has encrypted Secrets, an audit log, the Pod Security Standard baseline and the settings of the CIS benchmark; for example true
    default: ""
  encryptionKeyVersion:
    description: "Version of the key that encrypts Secrets in etcd: 0 for none, and a higher number for a new key; for example 1"
    default: ""
  allowCgroupV1:
    description: Whether nodes may run on cgroup v1, which Kubernetes otherwise refuses since 1.35; for example false
    default: ""
  sysctls:
    description: "Kernel parameters of all nodes; for example {vm.max_map_count: 262144}"
    default: ""
  containerd:
    description: Settings of containerd, for all nodes; for example oom_score = -500
    default: ""
  registryMirrors:
    description: "Registry to URLs of mirrors that containerd asks before it; for example {docker.io: [https://mirror.example.com]}"
    default: {}
  registryCas:
    description: Certificates of the CAs of registries and mirrors by their host
    default: {}
  registryLogins:
    description: Logins of registries and mirrors by their host; for example by pulumi config set --secret registryLogins
    default: {}
  httpProxy:
    description: Proxy through which machines get programs, packages and images; for example http://proxy.example.com:3128
    default: ""
  noProxy:
    description: Domains, addresses and CIDRs that machines reach without httpProxy, beside those of the cluster; for example [example.com, 10.0.0.0/8]
    default: ""
  haproxy:
    description: "Lines for sections of haproxy.cfg; for example {defaults: timeout client 1h}"
    default: {}
  renewCertificatesBefore:
    description: Days before their end from which an update renews kubeadm's certificates, 1 to 300; for example 90
    default: 90
  etcdSnapshots:
    description: "Snapshots of etcd on each of its members: every 5m to 24h or never, and how many of all kinds it keeps, 1 to 1000; for example {every: 6h, keep: 28}"
    default:
      every: 6h
      keep: 28
  etcdSnapshotsLogin:
    description: accessKeyId and secretAccessKey with which machines write snapshots to S3; for example by pulumi config set --secret etcdSnapshotsLogin
    default: ""
  etcdSnapshotsReadLogin:
    description: The login with which this computer reads snapshots in S3; for example by pulumi config set --secret etcdSnapshotsReadLogin
    default: ""
  etcdSnapshotsKey:
    description: 64 hexadecimal digits that encrypt snapshots in S3; for example by pulumi config set --secret etcdSnapshotsKey
    default: ""
  restoreFrom:
    description: Path of a snapshot of etcd on this computer, or its s3:// URL; for example .state/dev/backups/etcd-20261121T130049Z-manual.db
    default: ""
  mirror:
    description: https://, http:// or file:// URL that stands for all download sites; on platform local it is what npm start downloads from; for example https://mirror.example.com
    default: ""
  localSubnet:
    description: Network of the machines of platform local, /16 to /24; for example 172.30.0.0/24
    default: 172.30.0.0/24
  localApiPort:
    description: Port of the API server on this computer's 127.0.0.1, or of a tunnel on platform aws; best below 32768, where outgoing ports begin; for example 16443
    default: 16443
  localLoadBalancers:
    description: 1, or 2 with an address that moves between them, on platform local; for example 1
    default: 1
  localSshPort:
    description: Port on this computer's 127.0.0.1 over which machines of platform local are reached, where Docker does not route to containers; for example 16022
    default: ""
  hosts:
    description: "The machines of platform hosts by name: address, host, port, user and hostKey; for example {worker-1: {address: 10.0.0.21, hostKey: ssh-ed25519 AAAA}}"
    default: {}
  virtualAddress:
    description: A free address of the network of hosts, for the API; for example 10.0.0.10
    default: ""
  hostsKey:
    description: The private key that opens them; npm run pulumi -- config set --secret hostsKey < FILE; for example by pulumi config set --secret hostsKey
    default: ""
  hostsBastion:
    description: load-balancer or admin, when your computer reaches the other machines of hosts over that one only; for example load-balancer
    default: ""
  awsZones:
    description: Two or three availability zones of aws:region, for the machines of platform aws; one is enough for a single control plane; for example [eu-central-1a, eu-central-1b, eu-central-1c]
    default: []
  awsVpc:
    description: "A VPC to make, with NAT gateways that are zonal or single; or id, privateSubnets and publicSubnets of an existing one; for example {cidr: 10.0.0.0/16, nat: single}"
    default:
      cidr: 10.0.0.0/16
      nat: zonal
  awsAllowedCidrs:
    description: Networks from which the bastion, and the public endpoint if there is one, are reached; for example [203.0.113.7/32]
    default: []
  awsBastion:
    description: "An existing bastion, instead of one that is made: host, user, hostKey and from; for example {host: 203.0.113.9, user: admin, hostKey: ssh-ed25519 AAAA, from: sg-0a1b2c3d}"
    default: ""
  awsBastionKey:
    description: The private key that opens it; npm run pulumi -- config set --secret awsBastionKey < FILE; for example by pulumi config set --secret awsBastionKey
    default: ""
  awsPublicEndpoint:
    description: Whether a second load balancer lets awsAllowedCidrs reach the API server; for example false
    default: false
  awsArchitecture:
    description: "Processors of the machines: arm64 or amd64; for example arm64"
    default: arm64
  awsImage:
    description: "Image of new machines: debian-13, ubuntu-24.04 or the id of one; for example debian-13"
    default: debian-13
  awsMachines:
    description: "EC2 instances by pool, etcd or bastion: type (medium of t4g or t3; small for etcd and bastion), disk in GiB (40; bastion 16) and, for workers, spot; for example {worker: {type: m7g.xlarge, disk: 100, spot: true}}"
    default: {}
  awsAddons:
    description: cloud-controller, ecr, and ebs-csi, which alone may come and go; for example [cloud-controller, ecr, ebs-csi]
    default: []
