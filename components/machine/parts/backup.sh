#!/usr/bin/env bash
# Sets up etcd backups on this machine: a snapshot command, and a systemd timer to run the command.
: "${SNAPSHOT_SCRIPT?}" "${SNAPSHOT_CALENDAR?}" "${SNAPSHOT_DELAY_SECONDS?}" "${SNAPSHOT_KEEP?}"
: "${log_file?}"

readonly snapshot_command=/usr/local/lib/pulumi-kubeadm/etcd-snapshot
readonly snapshot_unit=pulumi-kubeadm-etcd-snapshot

# install_backup CA CERTIFICATE KEY: installs the etcd snapshot command and its systemd timer. The arguments are the
# paths of etcdctl's TLS client files.
install_backup() {
  install_etcd_programs etcdctl etcdutl
  install -d -m 0700 /var/lib/pulumi-kubeadm/etcd-snapshots
  ensure_file "$snapshot_command" 0755 "$SNAPSHOT_SCRIPT"
  ensure_file "$snapshot_command.conf" 0644 "$(snapshot_settings "$@")"
  if [[ -z $SNAPSHOT_CALENDAR ]]; then
    disable_schedule
    return
  fi
  if write_units "$snapshot_unit" "$(snapshot_service)" "$(snapshot_timer)" ||
    ! systemctl is-active --quiet "$snapshot_unit.timer"; then
    phase "scheduling snapshots of etcd"
    start_timer "$snapshot_unit"
  fi
}

# Prints the paths of the snapshot command, its settings and its systemd units, for drift detection.
backup_files() {
  [[ -n $SNAPSHOT_SCRIPT ]] || return 0
  printf '%s\n' "$snapshot_command"{,.conf}
  [[ -z $SNAPSHOT_CALENDAR ]] || printf '%s\n' /etc/systemd/system/"$snapshot_unit".{service,timer}
}

disable_schedule() {
  [[ -e /etc/systemd/system/$snapshot_unit.timer ]] || return 0
  phase "disabling scheduled etcd snapshots"
  remove_timer "$snapshot_unit"
}

# snapshot_before CHANGE HEALTH_COMMAND: takes an etcd snapshot labelled "before-CHANGE".
# Skips the snapshot if HEALTH_COMMAND fails, so that the update can go on and perhaps repair the etcd member.
snapshot_before() {
  if ! "${@:2}" >/dev/null 2>&1; then
    echo "$NODE: the etcd member is not healthy; skipping the snapshot"
    return
  fi
  phase "taking a snapshot of etcd"
  "$snapshot_command" "before-$1" >/dev/null 2>>"$log_file" ||
    fail "could not take an etcd snapshot" "see the last line of the log below" \
      "fix that error, then run \`pulumi up\` again; without a snapshot the change could not be rolled back"
}

snapshot_settings() {
  cat <<SETTINGS
KEEP=$SNAPSHOT_KEEP
ETCDCTL_ENDPOINTS=https://127.0.0.1:2379
ETCDCTL_CACERT=$1
ETCDCTL_CERT=$2
ETCDCTL_KEY=$3
SETTINGS
}

snapshot_service() {
  cat <<UNIT
[Unit]
Description=snapshot of etcd

[Service]
Type=oneshot
ExecStart=$snapshot_command scheduled
TimeoutStartSec=1h
Nice=10
IOSchedulingClass=idle
UNIT
}

# Prints the systemd timer unit for etcd snapshots. Each machine gets a different fixed delay, so the members do not all
# take snapshots at once.
snapshot_timer() {
  cat <<UNIT
[Unit]
Description=snapshots of etcd

[Timer]
OnCalendar=$SNAPSHOT_CALENDAR
RandomizedDelaySec=$SNAPSHOT_DELAY_SECONDS
FixedRandomDelay=true
AccuracySec=1s
Persistent=true

[Install]
WantedBy=timers.target
UNIT
}
