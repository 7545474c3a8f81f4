#!/usr/bin/env bash
# Reconciles a running external etcd member: its certificates, snapshot schedule, version and flags.
: "${ADDRESS:?}" "${KUBERNETES_VERSION:?}" "${ETCD_MINIMUM:?}" "${ETCD_SIZE:?}"
: "${unit_file:?}" "${size_key:?}" "${version_record:?}"

# Backup of the previous binary and unit, kept while a change is in progress.
readonly before=/var/lib/pulumi-kubeadm/etcd-before

main() {
  local schedule
  one_at_a_time
  start_log
  phase "reconciling the etcd member's configuration"
  save_edited_files
  place_certificates
  install_backup /etc/etcd/pki/{ca.crt,server.crt,server.key}
  snapshot_first
  if needs_restart; then
    wait_for_turn
    change_etcd
    release_lock
  fi
  wait_for 60 "etcd to be healthy" is_healthy ||
    fail_with_journal "the etcd member is not healthy: $LAST_SEEN" "see etcd's log below" "fix the reported error, or replace the machine"
  declare_size
  put_file "$version_record" 0644 "$KUBERNETES_VERSION"
  clear_fetched
  mapfile -t schedule < <(backup_files)
  record_files "$unit_file" /etc/etcd/pki/* "${schedule[@]}"
}

needs_restart() {
  [[ -d $before || $(<"$unit_file") != "$ETCD_UNIT" ]] || changes_release
}

changes_release() {
  [[ $(installed_release etcd) != "$(download etcd)" ]]
}

# Takes an etcd snapshot if the Kubernetes version or etcd's settings are about to change, in case the change damages
# the data.
snapshot_first() {
  if was_reconciled && [[ $(<"$version_record") != "$KUBERNETES_VERSION" ]]; then
    snapshot_before "v$KUBERNETES_VERSION" is_healthy
  elif needs_restart; then
    snapshot_before etcd-settings is_healthy
  fi
}

wait_for_turn() {
  local oldest
  phase "waiting until etcd has a quorum without this member"
  wait_for 600 "etcd to have a quorum without $NODE" may_restart ||
    fail "another etcd member is missing or not healthy: $LAST_SEEN" "restarting this member would put the quorum at risk" \
      "repair or replace the other member's machine, then run \`pulumi up\` again"
  changes_release || return 0
  oldest=$(members_are_at_least "$ETCD_MINIMUM") ||
    fail "an etcd member runs $oldest, but the new etcd release requires at least $ETCD_MINIMUM" \
      "an earlier release of pulumi-kubeadm installed this etcd" "revert kubernetesVersion and run \`pulumi up\`, which updates etcd"
}

# Whether this member may restart now. A single-member cluster always allows a restart. In a larger cluster, the other
# members must have a quorum, and this member must acquire the restart lock.
may_restart() {
  is_alone || lock_if_quorum_survives
}

is_alone() {
  [[ $ETCD_SIZE == 1 && $(etcdctl member list) != *$'\n'* ]]
}

# Restarts etcd with the new binary and unit, and rolls back if it does not become healthy.
change_etcd() {
  back_up_etcd
  install_etcd_programs etcd
  place_unit
  phase "restarting etcd"
  systemctl reset-failed etcd
  systemctl --no-block restart etcd
  wait_for 300 "etcd to be healthy" is_healthy_or_crash_looping || roll_back
  ! is_crash_looping || roll_back
  rm --recursive --force "$before"
}

is_healthy_or_crash_looping() {
  is_healthy || is_crash_looping
}

# Whether etcd has exited at least five times. systemd restarts it one second after each exit.
is_crash_looping() {
  (($(systemctl show etcd --property NRestarts --value) >= 5))
}

back_up_etcd() {
  [[ -d $before ]] && return
  rm --recursive --force "$before.new"
  install -d -m 0700 "$before.new"
  cp --archive "$unit_file" /usr/local/bin/etcd "$before.new"
  cp --archive /usr/local/lib/pulumi-kubeadm/etcd "$before.new/release"
  mv "$before.new" "$before"
}

roll_back() {
  local output
  output=$(journal_tail etcd)
  mv "$before/etcd.service" "$unit_file"
  mv "$before/etcd" /usr/local/bin/etcd
  mv "$before/release" /usr/local/lib/pulumi-kubeadm/etcd
  rm --recursive --force "$before"
  systemctl daemon-reload
  systemctl --no-block restart etcd
  wait_for 60 "etcd to be healthy after the rollback" is_healthy || true
  release_lock || true
  fail "etcd did not become healthy with its changed settings: ${output:-no log output}" \
    "probably an invalid flag or an incompatible release; the change was rolled back" \
    "fix the reported error, then run \`pulumi up\` again"
}

# Stores the desired member count under a key in etcd. The quorum check reads it before a member restarts or leaves.
declare_size() {
  [[ $(etcdctl get "$size_key" --print-value-only) == "$ETCD_SIZE" ]] || etcdctl put "$size_key" "$ETCD_SIZE" >/dev/null
}

main "$@" </dev/null
