#!/usr/bin/env bash
# The first-boot script of an auto scaling instance: installs a service that retries until the instance has joined.
: "${SELF_JOIN:?}"

readonly program=/usr/local/lib/pulumi-kubeadm/self-join
readonly unit=pulumi-kubeadm-self-join

main() {
  # Tell systemd-networkd to keep the pod network's routes and routing rules. By default it deletes them when it
  # restarts, for example during an unattended upgrade.
  put_file /etc/systemd/networkd.conf.d/50-pulumi-kubeadm.conf 0644 \
    $'[Network]\nManageForeignRoutes=no\nManageForeignRoutingPolicyRules=no'
  phase "installing the service $unit"
  ensure_file "$program" 0700 "$SELF_JOIN"
  ensure_file "/etc/systemd/system/$unit.service" 0644 "$(service)"
  systemctl daemon-reload
  systemctl enable --quiet "$unit.service"
  systemctl start --no-block "$unit.service"
}

# Prints the systemd unit that joins this machine to the cluster. The unit runs at each boot until it succeeds.
# With Type=exec, the boot does not wait for the join. Waiting would deadlock, because the join waits for cloud-init,
# which finishes only at the end of the boot.
service() {
  cat <<UNIT
[Unit]
Description=joins this machine to its cluster
Wants=network-online.target
After=network-online.target
StartLimitIntervalSec=0

[Service]
Type=exec
EnvironmentFile=-/etc/environment
ExecStart=$program
Restart=on-failure
RestartSec=15
StandardOutput=journal+console
StandardError=journal+console

[Install]
WantedBy=multi-user.target
UNIT
}

main "$@" </dev/null
