#!/usr/bin/env bash
# Helpers for the etcd systemd service on this machine.

# Holds the ID of the etcd member that owns the data directory.
readonly member_record=/var/lib/pulumi-kubeadm/etcd-member
# Holds the Kubernetes version of the last update. Used to detect an upgrade and take an etcd snapshot first.
readonly version_record=/var/lib/pulumi-kubeadm/kubernetes-version
# Holds the initial cluster settings, which etcd reads only on its first start.
readonly first_start=/etc/etcd/first-start.env

was_reconciled() {
  [[ -e $version_record ]]
}

is_active() {
  systemctl is-active etcd
}

# Whether the local member can serve a read that needs a quorum.
is_healthy() {
  etcdctl endpoint health --endpoints "https://$ADDRESS:2379"
}

# write_first_start STATE MEMBER...: writes etcd's initial cluster settings. STATE is "new" or "existing". Each MEMBER
# has the form "name=peer-url".
write_first_start() {
  local state=$1
  shift
  put_file "$first_start" 0644 "ETCD_INITIAL_CLUSTER=$(printf '%s\n' "$@" | paste -sd,)"$'\n'"ETCD_INITIAL_CLUSTER_STATE=$state"
}

# record_member ID: records which member the data directory belongs to.
record_member() {
  put_file "$member_record" 0644 "$1"
  # Flush the member ID to disk. If a crash lost the ID, etcd-join.sh would not recognize this member's data, and would
  # delete the data or fail.
  sync "$member_record"
}

start_log() {
  log_file=/var/log/pulumi-kubeadm/etcd.log
  install -D --mode 0600 /dev/null "$log_file"
}

# fail_with_journal SEEN CAUSE REPAIR: like fail, but includes the end of etcd's journal.
fail_with_journal() {
  start_log
  journalctl --unit etcd --no-pager --lines 25 --output cat >>"$log_file" 2>/dev/null || true
  fail "$@"
}
