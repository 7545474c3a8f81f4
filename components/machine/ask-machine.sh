#!/usr/bin/env bash
# Runs a short script on a machine over SSH, and prints its output or the SSH error.
# REMOTE_SCRIPT holds that script, gzipped and in base64. There are no retries, and the exit code is 0 even if SSH fails.
: "${REMOTE_SCRIPT:?}"

main() {
  on_machine "base64 --decode | gunzip | sudo --non-interactive timeout --kill-after=10 120 bash -s" \
    3< <(echo "$REMOTE_SCRIPT") 2>&1 || true
}

main "$@" </dev/null
