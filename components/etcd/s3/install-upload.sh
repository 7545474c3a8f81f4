#!/usr/bin/env bash
# Schedules uploads of this machine's etcd snapshots to S3, after a test upload succeeds.
# When called with the argument `delete`, it turns the uploads off.
: "${UPLOAD_SCRIPT:?}" "${PATIENCE_SECONDS:?}"

readonly commands=/usr/local/lib/pulumi-kubeadm
readonly upload=$commands/etcd-upload unit=pulumi-kubeadm-etcd-upload

main() {
  one_at_a_time
  if [[ ${1:-} == delete ]]; then
    remove
    return
  fi
  # Test the new upload script before installing it, so that broken S3 settings never replace working ones.
  trap 'rm --force "$upload.untried"' EXIT
  put_file "$upload.untried" 0700 "$UPLOAD_SCRIPT"
  test_upload "$upload.untried"
  mv "$upload.untried" "$upload"
  write_units "$unit" "$(upload_service)" "$(upload_timer)" || true
  systemctl enable --quiet "$unit.service"
  start_timer "$unit"
}

test_upload() {
  local snapshot
  phase "uploading an etcd snapshot to S3"
  wait_for 60 "a snapshot" "$commands/etcd-snapshot" setup ||
    fail "$LAST_SEEN" "the etcd member is not healthy, or the disk is full" "fix that, then run \`pulumi up\` again"
  snapshot=$LAST_SEEN
  wait_for "$PATIENCE_SECONDS" "S3 to accept the snapshot" "$1" "$snapshot" ||
    fail "$LAST_SEEN" "the bucket is missing, in another region or unreachable, or this machine may not write to it" \
      "correct etcdSnapshots, etcdSnapshotsLogin or the bucket, then run \`pulumi up\` again"
  echo "$LAST_SEEN"
}

remove() {
  phase "disabling the upload of etcd snapshots"
  [[ ! -e /etc/systemd/system/$unit.service ]] || systemctl disable --quiet --now "$unit.service"
  [[ ! -e /etc/systemd/system/$unit.timer ]] || remove_timer "$unit"
  systemctl reset-failed "$unit.service" 2>/dev/null || true
  rm --recursive --force "$upload" /var/lib/pulumi-kubeadm/etcd-upload
}

# Prints the systemd unit of the upload service, which runs after each scheduled snapshot. The unit loads
# /etc/environment in case that file sets an HTTP proxy.
upload_service() {
  cat <<UNIT
[Unit]
Description=upload of etcd's snapshots to S3
After=pulumi-kubeadm-etcd-snapshot.service

[Service]
Type=oneshot
EnvironmentFile=-/etc/environment
ExecStart=$upload
Nice=10
IOSchedulingClass=idle

[Install]
WantedBy=pulumi-kubeadm-etcd-snapshot.service
UNIT
}

upload_timer() {
  cat <<UNIT
[Unit]
Description=upload of etcd's snapshots that are not in S3 yet

[Timer]
OnCalendar=*:00/5

[Install]
WantedBy=timers.target
UNIT
}

main "$@" </dev/null
