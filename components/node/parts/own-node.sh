#!/usr/bin/env bash
# Stops init.sh and join.sh if the machine has Kubernetes node files that pulumi-kubeadm did not create.
# Those scripts would otherwise mistake the files for leftovers of a failed join, and run `kubeadm reset`.

# A marker file, created before kubeadm runs. It shows that any leftover node files came from pulumi-kubeadm.
readonly begun_record=/var/lib/pulumi-kubeadm/node-begun

record_node_setup() {
  if [[ ! -e $begun_record ]] && ! is_member && has_leftovers; then
    fail "the machine has the files of a Kubernetes node, but no sign that pulumi-kubeadm created them" \
      "kubeadm was run by hand, or /etc/kubernetes/pulumi-kubeadm was deleted; nothing was reset" \
      "if the machine is a working node of this cluster, create the empty file /etc/kubernetes/pulumi-kubeadm/member; to delete its pods and its etcd data instead, create $begun_record"
  fi
  install -D --mode 0600 /dev/null "$begun_record"
  sync "$begun_record"
  trap '! is_member || rm --force "$begun_record"' EXIT
}

record_node_setup </dev/null
