#!/usr/bin/env bash
# Installs a timer that publishes a new join token every 30 minutes, for use by autoscaling nodes.
# JOIN_TOKEN is not a token but the script that the timer runs. An empty value removes the timer.
: "${JOIN_TOKEN?}"

readonly program=/usr/local/lib/pulumi-kubeadm/join-token
readonly unit=pulumi-kubeadm-join-token

main() {
  local changed=no
  if [[ -z $JOIN_TOKEN ]]; then
    remove
    return
  fi
  if update_file "$program" 0755 "$JOIN_TOKEN"; then changed=yes; fi
  if write_units "$unit" "$(service)" "$(timer)"; then changed=yes; fi
  if [[ $changed == yes ]] || ! systemctl is-active --quiet "$unit.timer"; then
    phase "enabling the timer that publishes join tokens"
    start_timer "$unit"
    systemctl restart --no-block "$unit.service"
  fi
}

remove() {
  [[ -e /etc/systemd/system/$unit.timer ]] || return 0
  phase "disabling the join token timer"
  systemctl stop "$unit.timer" "$unit.service"
  remove_timer "$unit"
  rm --force "$program"
}

# Prints the systemd service that writes a new join token to an AWS SSM parameter. The service fails and is retried
# until this control plane has joined the cluster.
service() {
  cat <<UNIT
[Unit]
Description=a token for machines that join by themselves
StartLimitIntervalSec=0

[Service]
Type=oneshot
EnvironmentFile=-/etc/environment
ExecStart=$program
TimeoutStartSec=120
Restart=on-failure
RestartSec=30
UNIT
}

timer() {
  cat <<UNIT
[Unit]
Description=tokens for machines that join by themselves

[Timer]
OnCalendar=*-*-* *:00/30:00
RandomizedDelaySec=600
FixedRandomDelay=true
Persistent=true

[Install]
WantedBy=timers.target
UNIT
}

main "$@" </dev/null
