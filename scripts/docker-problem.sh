#!/usr/bin/env bash
# Functions that check whether this computer's Docker can run the cluster's machines as containers.

readonly engine="Docker Engine on this computer: https://docs.docker.com/engine/install"
readonly unreachable="whose containers are unreachable at their IP addresses"

# Prints the problem, if any, that keeps Docker from running a local cluster.
# A missing or stopped Docker is not reported if ensure_docker can install or start Docker.
docker_problem() {
  local info user
  user=$(id --user --name)
  if ! command -v docker >/dev/null; then
    installation_problem
  elif [[ $(docker --version 2>/dev/null) == *podman* ]]; then
    echo "the docker command is Podman; a local cluster requires $engine"
  elif info=$(docker info --format '{{.OperatingSystem}} {{.SecurityOptions}}' 2>&1); then
    daemon_problem "$info"
  elif [[ $info == *"permission denied"* ]]; then
    echo "user $user has no permission to use Docker; run: sudo usermod -aG docker $user, then log in again"
  elif [[ $(docker_endpoint) != unix:///var/run/docker.sock || $info == *Desktop* ]]; then
    # The Docker client points at another daemon, so starting the local one would not help.
    echo "the daemon of the selected Docker context does not respond: ${info##*$'\n'}; start it, or select the local daemon with: docker context use default"
  elif ! command -v dockerd >/dev/null; then
    installation_problem
  elif ! can_start_docker; then
    echo "Docker is not running; start it: $(start_command)"
  fi
}

installation_problem() {
  if ! command -v apt-get >/dev/null; then
    echo "Docker is missing, but a local cluster needs it to run its nodes; install $engine"
  elif ! is_administrator; then
    echo "Docker is missing, but a local cluster needs it to run its nodes; run: sudo apt-get install docker.io iptables"
  fi
}

# daemon_problem INFO: prints why the running Docker daemon cannot host a local cluster, or nothing if it can.
daemon_problem() {
  if [[ $(docker_endpoint) == ssh://* ]]; then
    echo "the Docker daemon runs on another computer, $unreachable; a local cluster requires $engine"
  elif [[ $(docker version --format '{{range .Server.Components}}{{.Name}} {{end}}' 2>/dev/null) == *Podman* ]]; then
    echo "the daemon behind the docker command is Podman; a local cluster requires $engine"
  elif [[ $1 == *name=rootless* ]]; then
    echo "this Docker is rootless, so nodes cannot set kernel parameters; a local cluster requires $engine"
  elif [[ $(readlink --canonicalize "$(command -v docker)") == */snap* && $CACHE != "$HOME"/[!.]* ]]; then
    echo "this Docker is Ubuntu's snap, which cannot access $CACHE; set PULUMI_KUBEADM_CACHE to a non-hidden folder in your home folder, or install docker.io with apt-get instead"
  fi
}

# Prints an error if this computer cannot reach container IPs directly, as with Docker Desktop.
route_problem() {
  if [[ $(docker info --format '{{.OperatingSystem}}' 2>/dev/null) == *"Docker Desktop"* ]]; then
    echo "this computer uses Docker Desktop, $unreachable; to connect through a local port, add the line 'pulumi-kubeadm:localSshPort: 16022' to the stack file (docs/local.md)"
  fi
}

docker_endpoint() {
  docker context inspect --format '{{.Endpoints.docker.Host}}' 2>/dev/null
}

is_administrator() {
  ((EUID == 0)) || sudo --non-interactive true 2>/dev/null
}

can_start_docker() {
  ((EUID == 0)) || { [[ -d /run/systemd/system ]] && is_administrator; }
}

start_command() {
  if [[ -d /run/systemd/system ]]; then echo "sudo systemctl start docker"; else echo "sudo dockerd"; fi
}
