# yaml-language-server: $schema=stack.schema.json
config:
  aws:region: eu-central-1
  pulumi-kubeadm:platform: aws
  pulumi-kubeadm:deletionProtection: true
  pulumi-kubeadm:awsZones: [eu-central-1a, eu-central-1b, eu-central-1c]
  pulumi-kubeadm:awsVpc: { cidr: 10.30.0.0/16, nat: zonal }
  # The networks from which you connect.
  pulumi-kubeadm:awsAllowedCidrs: [203.0.113.7/32]
  pulumi-kubeadm:awsMachines:
    etcd: { type: m7g.large }
    control-plane: { type: m7g.large, disk: 60 }
    worker: { type: m7g.xlarge, disk: 100 }
    batch: { type: m7g.xlarge, disk: 100, spot: true }
  pulumi-kubeadm:awsAddons: [cloud-controller, ecr, ebs-csi]
  pulumi-kubeadm:controlPlaneNodes: 3
  pulumi-kubeadm:etcd: external
  pulumi-kubeadm:etcdNodes: 3
  pulumi-kubeadm:workerNodes: 6
  pulumi-kubeadm:workerMaxUnavailable: "1"
  pulumi-kubeadm:workerPools:
    batch:
      autoscaling: { min: 3, max: 12 }
      labels: { example.com/pool: batch }
      taints: ["example.com/pool=batch:NoSchedule"]
      maxUnavailable: 50%
  # Room for 1024 nodes instead of 256.
  pulumi-kubeadm:podSubnet: 10.64.0.0/14
  pulumi-kubeadm:etcdSnapshots: { every: 1h, keep: 48 }
  pulumi-kubeadm:apiServerExtraArgs:
    profiling: "false"
    enable-admission-plugins: NodeRestriction,DenyServiceExternalIPs
    service-account-extend-token-expiration: "false"
    goaway-chance: "0.001"
  pulumi-kubeadm:controllerManagerExtraArgs:
    profiling: "false"
    terminated-pod-gc-threshold: "1000"
  pulumi-kubeadm:schedulerExtraArgs:
    profiling: "false"
  pulumi-kubeadm:kubelet:
    protectKernelDefaults: true
    seccompDefault: true
    podPidsLimit: 4096
    shutdownGracePeriod: 60s
    shutdownGracePeriodCriticalPods: 20s
