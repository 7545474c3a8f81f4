#!/usr/bin/env bash
# Runs a short script on a machine over SSH, and prints its output or the SSH error.
# REMOTE_SCRIPT holds that script, gzipped and in base64. The exit code is 0 even if SSH fails.
: "${REMOTE_SCRIPT:?}"

main() {
  local attempt output
  trap - ERR
  for attempt in {1..8}; do
    ((attempt == 1)) || pause_for_sshd
    output=$(on_machine "base64 --decode | gunzip | sudo --non-interactive timeout --kill-after=10 120 bash -s" \
      3< <(echo "$REMOTE_SCRIPT") 2>&1) && break
    if (($? != 255)) || ! is_throttled "$output"; then break; fi
  done
  echo "$output"
}

main "$@" </dev/null
