#!/usr/bin/env bash
# A credential plugin for kubectl: opens the SSH tunnel to the API server if it is closed, and prints the credentials.
# It runs on the operator's computer, from a folder with its settings and keys. It needs neither Node nor Pulumi.
set -o errexit -o nounset

main() {
  cd "$(dirname "$0")"
  if ! is_open && ! open_tunnel; then
    cat ssh.log >&2
    echo "cannot open the SSH tunnel to the API server; if your key is in an SSH agent, check ssh-add -l." \
      "If the machines have changed or the port is taken, run pulumi-kubeadm kubeconfig --merge again" >&2
    exit 1
  fi
  # The early expiry makes long-running clients call again, which reopens a broken tunnel.
  local format=+%Y-%m-%dT%H:%M:%SZ expiry credential
  expiry=$(date -u -d '+1 minute' $format 2>/dev/null || date -u -v+1M $format)
  credential=$(<credential.json)
  printf '%s\n' "${credential/@EXPIRY@/$expiry}"
}

is_open() {
  ssh -F none -S socket -O check tunnel 2>/dev/null
}

# Each line of the file `gateways` has the tab-separated ssh arguments for one machine.
open_tunnel() {
  local arguments
  : >ssh.log
  while IFS=$'\t' read -r -a arguments; do
    (
      # Other clients share the tunnel, so it must survive this client and its terminal.
      trap '' INT HUP TSTP
      exec ssh -f -S socket -o ControlMaster=auto -o ControlPersist=10m "${arguments[@]}"
    ) </dev/null >>ssh.log 2>&1 && return
    # Another client may have taken the port first.
    sleep 0.2
    is_open && return
  done <gateways
  return 1
}

main "$@" </dev/null
