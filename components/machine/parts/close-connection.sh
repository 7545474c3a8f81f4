#!/usr/bin/env bash
# Closes the SSH connection that ran this script, once the script has exited and the connection is idle.
# Pulumi's command provider leaves connections open until `pulumi up` ends. One machine runs the kubectl commands for
# all workers, so it would otherwise accumulate one open connection per worker.

close_connection_later() {
  local shell=$$ sshd connection
  while true; do
    sshd=$(sed --quiet 's/^PPid:\t//p' "/proc/$shell/status") && ((sshd > 1)) || return 0
    [[ ! $(cat "/proc/$sshd/comm") =~ ^sshd(-session)?$ ]] || break
    shell=$sshd
  done
  # Close the session only if Pulumi started it, not if a user is running this script by hand. The pattern matches the
  # command that `commandLine` in remoteScript.ts builds.
  [[ $(tr '\0' ' ' <"/proc/$shell/cmdline") =~ "sudo --non-interactive timeout ".*" bash -s -- "[a-z]+" "$ ]] || return 0
  # Read SSH_CONNECTION from the session's shell, because sudo removed it from this process's environment.
  connection=$(tr '\0' '\n' <"/proc/$shell/environ" | sed --quiet 's/^SSH_CONNECTION=//p')
  # Use a separate process group, so that the background job is not killed if the script times out.
  set -o monitor
  close_when_idle "$sshd" "$shell" "$connection" &
}

# close_when_idle SSHD_PID SHELL_PID CONNECTION: kills the sshd process once the shell has exited and the connection has
# been idle for 3 s. The delay lets sshd send the shell's exit status to the client.
close_when_idle() {
  local idle_seconds=0
  while [[ -e /proc/$2 ]]; do
    sleep 1
  done
  for _ in {1..30}; do
    sleep 1
    if ! is_idle_connection "$1" "$3"; then
      idle_seconds=0
    elif ((++idle_seconds == 3)); then
      kill "$1"
      return
    fi
  done
}

# is_idle_connection SSHD CONNECTION: whether the SSH connection is idle. The sshd process must own the connection, be
# sleeping and have no children. The TCP send and receive queues must be empty.
is_idle_connection() {
  local client client_port server_port
  read -r client client_port _ server_port <<<"$2"
  grep --quiet '^State:.S' "/proc/$1/status" &&
    ! grep --quiet --line-regexp "PPid:.$1" /proc/[0-9]*/status &&
    [[ $(ss --no-header --tcp --numeric --processes state established "dst [$client]:$client_port and sport = :$server_port") =~ ^0\ +0\ .*",pid=$1," ]]
}

# Start the background job now, so that it cannot inherit a file lock that the script takes later. Redirect its I/O, so
# that it does not keep the SSH session open.
(close_connection_later) </dev/null &>/dev/null || true
