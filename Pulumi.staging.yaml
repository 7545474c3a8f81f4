# yaml-language-server: $schema=stack.schema.json
config:
  aws:region: eu-central-1
  pulumi-kubeadm:platform: aws
  pulumi-kubeadm:deletionProtection: true
  pulumi-kubeadm:awsZones: [eu-central-1a, eu-central-1b, eu-central-1c]
  # One NAT gateway: if its zone fails, the other zones lose egress.
  pulumi-kubeadm:awsVpc: { cidr: 10.20.0.0/16, nat: single }
  # The networks from which you connect.
  pulumi-kubeadm:awsAllowedCidrs: [203.0.113.7/32]
  pulumi-kubeadm:controlPlaneNodes: 3
  pulumi-kubeadm:workerNodes: 2
