# yaml-language-server: $schema=stack.schema.json
config:
  pulumi-kubeadm:platform: local
  pulumi-kubeadm:controlPlaneNodes: 3
  pulumi-kubeadm:workerNodes: 2
  pulumi-kubeadm:ingress: traefik
  pulumi-kubeadm:storage: local-path
  pulumi-kubeadm:kubeconfigs:
    app: { role: edit, namespaces: [default] }
