#!/usr/bin/env bash
# Precedes a script that run-on-peer.sh sends, and ends it unless this machine is a control plane or an etcd member.
# The exit code is then 138, as after SIGUSR1.

is_peer() {
  [[ -e /etc/kubernetes/pki/ca.crt || -e /etc/etcd/pki ]]
}

# The same update may reset this machine. Without its programs, the script would retry until its timeout.
stop_when_reset() {
  while sleep 1 && kill -0 $$; do
    is_peer || kill -USR1 0
  done
}

is_peer || exit 138
(stop_when_reset &) </dev/null &>/dev/null
