#!/usr/bin/env bash
# Takes an etcd snapshot on a control plane of an existing cluster, before this stack takes the cluster over.
: "${snapshot_command:?}"

main() {
  one_at_a_time
  log_file=/var/log/pulumi-kubeadm/first-snapshot.log
  install -D --mode 0600 /dev/null "$log_file"
  # Set up etcd snapshots. They may already be set up, if another pulumi-kubeadm stack managed this cluster before.
  [[ -e $snapshot_command.conf ]] || install_backup /etc/kubernetes/pki/etcd/{ca.crt,healthcheck-client.crt,healthcheck-client.key}
  snapshot_before adoption true
  clear_fetched
}

main "$@" </dev/null
