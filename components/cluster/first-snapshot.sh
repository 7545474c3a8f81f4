#!/usr/bin/env bash
# Takes a snapshot on a control plane of a cluster that is being adopted.
: "${snapshot_command:?}"

main() {
  one_at_a_time
  log_file=/var/log/pulumi-kubeadm/first-snapshot.log
  install -D --mode 0600 /dev/null "$log_file"
  # A cluster that this program created keeps its snapshot settings.
  [[ -e $snapshot_command.conf ]] || install_backup /etc/kubernetes/pki/etcd/{ca.crt,healthcheck-client.crt,healthcheck-client.key}
  snapshot_before adoption true
  clear_fetched
}

main "$@" </dev/null
