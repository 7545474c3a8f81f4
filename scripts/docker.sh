#!/usr/bin/env bash
# Functions that install, start and stop the Docker daemon. Source cache.sh first.

# shellcheck source=scripts/docker-problem.sh
source "$(dirname "${BASH_SOURCE[0]}")/docker-problem.sh"
# shellcheck source=scripts/progress.sh
source "$(dirname "${BASH_SOURCE[0]}")/progress.sh"
dockerd_pid=$CACHE/dockerd.pid

ensure_docker() {
  local problem
  problem=$(docker_problem)
  if [[ -n $problem ]]; then
    say "$problem"
    return 1
  fi
  if docker info >/dev/null 2>&1; then
    return
  fi
  if ! command -v dockerd >/dev/null; then
    say "Docker is missing; a local cluster needs it to run its nodes"
    "$(dirname "${BASH_SOURCE[0]}")/install-packages.sh" docker.io iptables
  fi
  if [[ -d /run/systemd/system ]]; then
    start_docker_service
  else
    start_docker_daemon
  fi
}

start_docker_service() {
  local command=(systemctl start docker)
  ((EUID == 0)) || command=(sudo --non-interactive "${command[@]}")
  say "starting Docker: ${command[*]}"
  "${command[@]}" || true
  docker info >/dev/null 2>&1 || refuse_docker
}

# Starts dockerd directly, on a computer without systemd. The daemon keeps its data in $CACHE/docker.
start_docker_daemon() {
  if ((EUID != 0)); then
    refuse_docker
  fi
  wait_for_daemon_exit
  started_daemon_runs || rm --force "$dockerd_pid"
  say "starting the Docker daemon directly, since systemd is not running; to stop the daemon later, run npm stop"
  setsid dockerd --data-root "$CACHE/docker" --pidfile "$dockerd_pid" >"$CACHE/dockerd.log" 2>&1 </dev/null 9>&- &
  local _
  for _ in {1..150}; do
    docker info >/dev/null 2>&1 && return
    sleep 0.2
  done
  say "the Docker daemon did not respond within 30 s; the last lines of $CACHE/dockerd.log:"
  tail -n 10 "$CACHE/dockerd.log" >&2
  return 1
}

refuse_docker() {
  local problem
  problem=$(docker_problem)
  say "${problem:-Docker does not respond; to see why, run: $(start_command)}"
  return 1
}

# Stops the daemon that start_docker_daemon started, if it has no containers at all.
stop_docker_daemon() {
  if started_daemon_runs && [[ -z $(docker ps --all --quiet) ]]; then
    kill "$(<"$dockerd_pid")"
    wait_for_daemon_exit
  fi
}

# Waits up to 30 s for the daemon from start_docker_daemon to exit. A new daemon cannot start while the old one runs.
wait_for_daemon_exit() {
  local _
  for _ in {1..300}; do
    started_daemon_runs || return 0
    sleep 0.1
  done
}

# Whether the daemon from start_docker_daemon is running. The process name is checked too, because a killed daemon
# leaves its PID file behind and the PID may have been reused.
started_daemon_runs() {
  [[ -s $dockerd_pid && $(cat "/proc/$(<"$dockerd_pid")/comm" 2>/dev/null) == dockerd ]]
}
