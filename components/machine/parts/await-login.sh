#!/usr/bin/env bash
# Waits until SSH and sudo work on a new machine, before over-ssh.sh runs a script there.
# MAY_BE_BOOTING is true if this `pulumi up` may have just created the machine.
: "${MAY_BE_BOOTING:?}"

# The timeout for each of two waits: first for sshd to answer, then for the login to succeed.
readonly boot_seconds=300

# sshd may start before cloud-init has installed the host key and the user, so a rejected login is retried if the
# machine may still be booting. Every attempt verifies the host key.
await_login() {
  local is_booting=$MAY_BE_BOOTING what="sshd to answer" started=$SECONDS limit=$boot_seconds next_line=0 status output
  while true; do
    status=0
    output=$(try_login) || status=$?
    output=${output//[$'\r\n']/ }
    # Retry if ssh (exit code 255) or sudo failed, because cloud-init may still be setting them up.
    # over-ssh.sh reports any other error.
    [[ $status == 255 || ($status != 0 && $output == *sudo*) ]] || return 0
    if [[ $status == 255 && $output != *denied* && $output != *"verification failed"* ]]; then
      is_booting=true
    elif [[ $what == sshd* ]]; then
      what="its host key, user and sudo to be set up" limit=$((SECONDS - started + boot_seconds)) next_line=0
    fi
    if [[ $is_booting != true ]] || ((SECONDS - started >= limit)); then
      break
    fi
    if ((SECONDS >= next_line)); then
      next_line=$((SECONDS + 60))
      phase "waiting up to $boot_seconds s for $what; last seen: ${output:-nothing}" >&2
    fi
    # Retrying more often would make sshd block this client (PerSourcePenalties).
    sleep 10
  done
  ((status != 255)) ||
    fail "SSH connection failed: $output" "a wrong address, host key, user or private key, a closed port, or an unfinished boot" \
      "check the machine's console and its entry under the \"hosts\" key, then run \`pulumi up\` again"
}

# Tests the SSH login and sudo. Call this function only in a subshell, because it clears the ERR trap (bash 3.2 would
# run the trap even for a handled failure).
try_login() {
  trap - ERR
  on_machine "sudo --non-interactive timeout 10 true" 3</dev/null 2>&1
}

if [[ ${1:-} == create ]]; then
  await_login </dev/null
fi
