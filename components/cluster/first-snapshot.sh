#!/usr/bin/env bash
# Takes an etcd snapshot on a control plane of an existing cluster, before this stack takes the cluster over.
: "${snapshot_command:?}"

main() {
  one_at_a_time
  log_file=/var/log/pulumi-kubeadm/first-snapshot.log
  install -D --mode 0600 /dev/null "$log_file"
  # Set up etcd snapshots, unless an earlier pulumi-kubeadm stack has already done so on this machine.
  [[ -e $snapshot_command.conf ]] || install_backup /etc/kubernetes/pki/etcd/{ca.crt,healthcheck-client.crt,healthcheck-client.key}
  snapshot_before adoption true
  clear_fetched
}

main "$@" </dev/null
