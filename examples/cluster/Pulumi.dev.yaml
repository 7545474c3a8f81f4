# yaml-language-server: $schema=node_modules/pulumi-kubeadm/stack.schema.json
config:
  pulumi-kubeadm:platform: local
  pulumi-kubeadm:controlPlaneNodes: 3
  pulumi-kubeadm:workerNodes: 2
