#!/usr/bin/env bash
# Sourced: what keeps this computer's Docker from running machines, told before anything is downloaded for them.

readonly engine="Docker Engine on this Linux itself: https://docs.docker.com/engine/install"
readonly unreached="whose containers are not reached at their own addresses"

# Prints why Docker cannot run the machines; nothing where it can, or where it can be installed or started.
docker_problem() {
  local seen user
  user=$(id --user --name)
  if ! command -v docker >/dev/null; then
    installation_problem
  elif [[ $(docker --version 2>/dev/null) == *podman* ]]; then
    echo "the command docker is Podman; the machines of platform local take $engine"
  elif seen=$(docker info --format '{{.OperatingSystem}} {{.SecurityOptions}}' 2>&1); then
    fitness_problem "$seen"
  elif [[ $seen == *"permission denied"* ]]; then
    echo "Docker does not let $user in; run: sudo usermod -aG docker $user, then log in anew"
  elif [[ $(docker_endpoint) != unix:///var/run/docker.sock || $seen == *Desktop* ]]; then
    # A second one would stand beside it unused.
    echo "the Docker that is chosen does not answer: ${seen##*$'\n'}; start it, or choose this computer's own with: docker context use default"
  elif ! command -v dockerd >/dev/null; then
    installation_problem
  elif ! can_start_docker; then
    echo "Docker does not run; start it: $(start_command)"
  fi
}

installation_problem() {
  if ! command -v apt-get >/dev/null; then
    echo "Docker is missing, and the machines of platform local are containers; install $engine"
  elif ! is_administrator; then
    echo "Docker is missing, and the machines of platform local are containers; run: sudo apt-get install docker.io iptables"
  fi
}

# fitness_problem SEEN: a Docker that answers may still be unfit.
fitness_problem() {
  if [[ $(docker_endpoint) == ssh://* ]]; then
    echo "this is another computer's Docker, $unreached; the machines of platform local take $engine"
  elif [[ $(docker version --format '{{range .Server.Components}}{{.Name}} {{end}}' 2>/dev/null) == *Podman* ]]; then
    echo "it is Podman that answers to docker; the machines of platform local take $engine"
  elif [[ $1 == *name=rootless* ]]; then
    echo "this Docker is rootless, and a node has to set parameters of the kernel; the machines of platform local take $engine"
  elif [[ $(readlink --canonicalize "$(command -v docker)") == */snap* && $CACHE != "$HOME"/[!.]* ]]; then
    echo "this Docker is Ubuntu's snap, which does not see $CACHE; set PULUMI_KUBEADM_CACHE to a folder of your home that is not hidden, or install docker.io with apt-get instead"
  fi
}

# Prints why a stack without localSshPort would not reach its machines.
route_problem() {
  if [[ $(docker info --format '{{.OperatingSystem}}' 2>/dev/null) == *"Docker Desktop"* ]]; then
    echo "this is Docker Desktop, $unreached; add pulumi-kubeadm:localSshPort: 16022 to the stack's file (docs/local.md)"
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
