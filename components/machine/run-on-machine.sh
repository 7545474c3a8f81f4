#!/usr/bin/env bash
# Runs REMOTE_COMMAND on a machine with REMOTE_INPUT on its stdin, and exits with the exit code of ssh.
: "${REMOTE_COMMAND:?}" "${REMOTE_INPUT?}"

main() {
  trap - ERR TERM
  on_machine "$REMOTE_COMMAND" 3< <(echo "$REMOTE_INPUT")
}

main "$@" </dev/null
