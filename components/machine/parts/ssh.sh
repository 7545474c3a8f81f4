#!/usr/bin/env bash
# Connects from the user's computer to a machine over SSH, through the login $BASTION if set. Host keys are pinned.
# Scripts that include this file also run on macOS: use only bash 3.2 and the options of BSD tools.
# If LOGIN_KEY is empty, ssh uses the user's SSH agent for the machine and the bastion. Agent forwarding is off.
: "${LOGIN:?}" "${LOGIN_KEY?}" "${KNOWN_HOSTS:?}" "${BASTION?}" "${BASTION_KEY?}"

# on_machine COMMAND: runs the command on the machine, with file descriptor 3 as its stdin. To keep the private keys off
# the disk, they are piped into a temporary ssh-agent. Do not replace the pipes with here-strings, which bash before 5.1
# stores in temporary files.
on_machine() (
  folder=$(mktemp -d "$(temporary_root)/pulumi-kubeadm.XXXXXX") || exit
  trap 'rm -rf "$folder"' EXIT
  echo "$KNOWN_HOSTS" >"$folder/known_hosts"
  options=(-F none -o BatchMode=yes -o ConnectTimeout="${connect_seconds:-20}" -o ServerAliveInterval=5 -o ServerAliveCountMax=3
    -o LogLevel=ERROR -o StrictHostKeyChecking=yes -o GlobalKnownHostsFile=none
    -o UserKnownHostsFile="$folder/known_hosts")
  [[ -n $LOGIN_KEY ]] || options+=(-o IdentityFile=none -o ForwardAgent=no)
  if [[ -n $BASTION ]]; then
    options+=(-o "ProxyCommand=ssh ${options[*]} -W %h:%p $BASTION")
  fi
  if [[ -z $LOGIN_KEY ]]; then
    require_agent || exit
    # shellcheck disable=SC2029 # The argument is the remote command.
    ssh "${options[@]}" "$LOGIN" "$1" <&3 || exit
    exit 0
  fi
  # Since OpenSSH 10, ssh-agent closes all file descriptors above 2. So its stdin carries both keys, each terminated by a
  # NUL byte, and then the command's input. `read` takes no more from a pipe than it needs.
  # shellcheck disable=SC2016 # Expanded by the inner bash.
  ssh-agent -a "$folder/agent" bash -c '
    add_key() { local private_key; IFS= read -r -d "" private_key && echo "$private_key" | ssh-add -q -; }
    add_key && add_key && ssh "$@"' bash "${options[@]}" "$LOGIN" "$1" < <(keys_and_input) || exit
)

# is_throttled OUTPUT: whether ssh failed because sshd dropped the connection at once, as it does beyond MaxStartups.
# Newer versions of ssh print nothing then. If the machine or the jump host is down, there is a line that says so.
is_throttled() {
  ! grep -qvE '^(kex_exchange_identification: |$)' <<<"$1"
}

# The pause is random, so that logins that sshd dropped together do not all retry at once.
pause_for_sshd() {
  sleep "$((RANDOM % 4)).$((RANDOM % 9 + 1))"
}

# Clears the ERR trap, because it is no failure if ssh exits without reading all of its input.
keys_and_input() {
  trap - ERR
  printf '%s\0' "$LOGIN_KEY" "${BASTION_KEY:-$LOGIN_KEY}" && cat <&3
}

# Returns 1 if the SSH agent is missing, locked or empty. Without this check, ssh would exit with 255, and the machine
# would appear to be down.
require_agent() {
  ssh-add -l >/dev/null 2>&1 && return
  echo "no SSH agent with a key at SSH_AUTH_SOCK" >&2
  return 1
}

# Prints the folder for temporary files, such as the ssh-agent socket: TMPDIR if it is usable, otherwise /tmp.
temporary_root() {
  # The path must be short, because macOS limits a socket's path to 103 bytes. Spaces would break ssh's options.
  local root=${TMPDIR:-} usable='^/[A-Za-z0-9/._-]{1,70}$'
  [[ $root =~ $usable ]] || root=/tmp
  echo "${root%/}"
}
