name: pulumi-kubeadm-app
description: An app on a cluster that another stack has made
runtime: nodejs
config:
  cluster:
    type: string
    description: The stack with the app's kubeconfig, for example organization/pulumi-kubeadm-access/app
  image:
    type: string
    description: An image with busybox
    default: docker.io/library/busybox:1.37.0
