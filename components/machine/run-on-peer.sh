#!/usr/bin/env bash
# Runs a script on the first available machine of NAMES, from the user's computer.
# If that machine dies or is reset meanwhile, the script starts again on the next one.
# Usage: run-on-peer.sh [create|update|delete]. The argument is appended to REMOTE_COMMAND.
# REMOTE_INPUT holds the script, gzipped and in base64. If it is empty, file descriptor 3 does.
# If DELETE_IS_OPTIONAL is true, `delete` succeeds although no machine is available.
: "${NAMES[@]:?}" "${LOGINS[@]:?}" "${GUARD:?}" "${REMOTE_COMMAND:?}" "${REMOTE_INPUT?}" "${DELETE_IS_OPTIONAL:?}"

# The exit codes of ssh for a connection error, and of peer-guard.sh.
readonly no_connection=255 not_a_member=138

main() {
  local action=${1:-create} count=${#NAMES[@]} attempts=12 attempt status
  trap - ERR TERM
  unset PULUMI_KUBEADM_PEERS
  REMOTE_INPUT=${REMOTE_INPUT:-$(cat <&3)}
  [[ $action/$DELETE_IS_OPTIONAL != delete/true ]] || attempts=$((2 * count))
  for ((attempt = 0; attempt < attempts; attempt++)); do
    ((attempt == 0 || attempt % count != 0)) || pause_for_sshd
    status=0
    # Be impatient in the first round, because every step pays for a dead machine.
    connect_seconds=$((attempt < count ? 5 : 20)) run_on $((attempt % count)) "$action" || status=$?
    ((status == no_connection || status == not_a_member)) || exit "$status"
  done
  [[ $action/$DELETE_IS_OPTIONAL == delete/true ]] ||
    fail "none of these machines is available: ${NAMES[*]}" "they are down, reject the SSH login, or have been reset" \
      "start one of them or correct its login; if all are lost, restore a snapshot with restoreFrom"
}

# run_on INDEX ACTION
run_on() {
  LOGIN=${LOGINS[$1]} on_machine "$REMOTE_COMMAND $2" 3< <(guarded_script "${NAMES[$1]}" | gzip | base64)
}

guarded_script() {
  printf 'peer_name=%q\n%s\n' "$1" "$GUARD"
  echo "$REMOTE_INPUT" | base64 --decode | gunzip
}

main "$@" </dev/null
