name: pulumi-kubeadm-access
description: Publishes one named kubeconfig of a cluster, and none of its other secrets
runtime: nodejs
main: index.ts
config:
  cluster:
    type: string
    description: The cluster's stack, for example organization/pulumi-kubeadm/dev
  entry:
    type: string
    description: A name in the cluster's key kubeconfigs
    default: app
