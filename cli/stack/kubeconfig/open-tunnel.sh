#!/usr/bin/env bash
# A credential plugin for kubectl: opens the SSH tunnel to the API server if it is closed, and prints the credentials.
# It runs on the operator's computer, from a folder with its settings and keys. It needs neither Node nor Pulumi.
set -o errexit -o nounset

main() {
  cd "$(dirname "$0")"
  if ! is_open && ! open_tunnel; then
    cat ssh.log >&2
    echo "cannot open the SSH tunnel to the API server; if your key has a passphrase, add it to your agent with ssh-add." \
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
  [[ ! -e key-ids ]] || provide_keys || return 1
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

# Selects an agent that has the user's own keys, or loads them into one that ends with this script. See loginKeys.ts.
provide_keys() {
  local socket file input=/dev/tty
  while IFS= read -r socket; do
    if offers_keys "$socket"; then
      export SSH_AUTH_SOCK=$socket
      return 0
    fi
  done <<<"${SSH_AUTH_SOCK-}"$'\n'"$(cat key-agents 2>/dev/null)"
  [[ -e key-files ]] || return 0
  unset SSH_AGENT_PID SSH_AUTH_SOCK
  eval "$(ssh-agent -s -t 300)" >/dev/null
  trap 'rm -f tries.$$; kill "$SSH_AGENT_PID"' EXIT
  if ! (: </dev/tty) 2>/dev/null; then
    input=/dev/null
    [[ -z ${SSH_ASKPASS-} ]] || export SSH_ASKPASS_REQUIRE=${SSH_ASKPASS_REQUIRE:-force}
  fi
  [[ -z ${SSH_ASKPASS-} ]] || export USER_ASKPASS=$SSH_ASKPASS SSH_ASKPASS=$PWD/askpass.sh ASKPASS_TRIES=tries.$$
  while IFS= read -r file; do
    rm -f tries.$$
    ssh-add -q "$file" <$input >&2 || return 1
  done <key-files
}

offers_keys() {
  local held id
  held=$(SSH_AUTH_SOCK=$1 ssh-add -l 2>/dev/null) || return 1
  # sshd disconnects after six keys by default.
  [[ ! -e key-files ]] || held=$(head -n 6 <<<"$held")
  while IFS= read -r id; do
    [[ $held == *" $id "* ]] || return 1
  done <key-ids
}

main "$@" </dev/null
