#!/usr/bin/env bash
# Runs a remote script on a machine over SSH, from the user's computer.
# Usage: over-ssh.sh create|update|delete. The argument is passed on to the remote script.
# With `delete`, an unreachable machine is not an error, so that a dead machine can be replaced.
# REMOTE_SCRIPT holds the remote script, gzipped and in base64.
: "${REMOTE_SCRIPT:?}" "${reported:?}"

# The exit code of ssh for any connection or authentication error.
readonly no_connection=255

main() {
  local action=${1:-} failures=0 drops=0 status output
  # Retry connection errors: the machine may be booting, and giving up too early during `delete` would skip the
  # machine's cleanup. Authentication and host key errors are permanent, so they are not retried.
  while true; do
    status=0
    { output=$(run_remotely "$action") || status=$?; } 4>&2
    [[ $status == "$no_connection" && $output != *denied* && $output != *"verification failed"* ]] || break
    ! is_agent_rejected "$output" || break
    if is_throttled "$output" && ((++drops < 12)); then
      pause_for_sshd
    else
      ((++failures < 3)) || break
      sleep 10
    fi
  done
  # Send all further output to stderr, because Pulumi does not show this command's stdout.
  exec >&2
  if ((status != no_connection)); then
    ((status == 0)) || [[ $output == *"FAILED  $NODE"* ]] || explain_login "$output"
    [[ -z $output ]] || echo "$output"
    ((status == 0)) || exit "$reported"
  elif is_agent_rejected "$output"; then
    fail "SSH login failed: $output" "a wrong user, or your SSH agent lacks the key, has too many keys, or refused to sign" \
      "check the user and \`ssh-add -l\`, then run the command again"
  elif [[ $action == delete ]]; then
    echo "$NODE: unreachable, so its cleanup was skipped ($output); if the machine still exists, clean it up by hand"
  else
    fail "SSH connection failed: $output" "a wrong address, host key, user or private key, or a closed port" \
      "correct the machine's entry under the \"hosts\" key, then run \`pulumi up\` again"
  fi
}

# is_agent_rejected OUTPUT: whether the machine answered, but the login with the user's SSH agent failed.
# Such a machine must not count as unreachable, or `delete` would skip its cleanup.
is_agent_rejected() {
  [[ -z $LOGIN_KEY ]] &&
    [[ $1 == *"Permission denied ("* || $1 == *"authentication failures"* || $1 == *"signing failed"* ]]
}

# run_remotely create|update|delete: runs the remote script on the machine, with the given argument.
# Clears the ERR trap, because bash 3.2 would run the trap even for a failure that the caller handles.
# Call this function in a subshell, so that the caller keeps its trap.
run_remotely() {
  trap - ERR
  on_machine "base64 --decode | gunzip | sudo --non-interactive timeout --kill-after=10 900 bash -s -- $1" \
    3< <(echo "$REMOTE_SCRIPT") 2>&1 | forward_progress
}

# Sends progress lines to file descriptor 4 (the script's stderr), so that the user sees them immediately. All other
# lines go to stdout, which the caller captures.
forward_progress() {
  local line
  while IFS= read -r line || [[ -n $line ]]; do
    if [[ $line == "$NODE: "* ]]; then
      echo "$line" >&4
    else
      echo "$line"
    fi
  done
}

# explain_login OUTPUT: fails with an explanation of the SSH or sudo error in OUTPUT.
explain_login() {
  local user=${LOGIN%@*} seen=$1 pattern cause repair
  while IFS='#' read -r pattern cause repair; do
    if grep -qiE "$pattern" <<<"$seen"; then
      fail "${seen//$'\n'/ }" "$cause" "$repair, then run \`pulumi up\` again"
    fi
  done < <(known_causes "${user#ssh://}")
  fail "${seen:-nothing}" "either sudo or the login shell of $user did not run the script" \
    "make sure that \`ssh $LOGIN sudo --non-interactive true\` succeeds, then run \`pulumi up\` again"
}

# known_causes USER: prints a table of SSH and sudo errors. Each line has an error pattern, its cause and its fix,
# separated by "#". The first match wins.
known_causes() {
  cat <<CAUSES
no SSH agent with a key#this step uses hostsAgent, but the agent is missing, locked or empty#keep hostsAgent set, start an SSH agent and add the key with ssh-add
sudo: (command )?not found|command: sudo#there is no sudo on the machine#install the sudo package; it is required even for root
log ?in as the user#the machine's image requires a different login user#set that user for $NODE under the "hosts" key
(password|account).* expired|password change required|change your password#the password or the account of $1 has expired#renew the password or account, and disable its expiry with chage
must have a tty#sudo requires a terminal#remove requiretty from sudoers for $1
password is required|authentication is required|terminal is required#$1 needs a password for sudo#allow sudo without a password: $1 ALL=(ALL) NOPASSWD: ALL in /etc/sudoers.d
not in the sudoers|not allowed to|may not run sudo|afraid I can't do that#$1 may not use sudo#allow sudo: $1 ALL=(ALL) NOPASSWD: ALL in /etc/sudoers.d
account is currently not available#$1 has no login shell#set a login shell with chsh, or set another user for $NODE under the "hosts" key
CAUSES
}

main "$@" </dev/null
