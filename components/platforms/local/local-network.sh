#!/usr/bin/env bash
# Creates or deletes the cluster's Docker networks. Runs on the user's computer.
: "${CLUSTER:?}" "${SUBNET:?}" "${IPV6_SUBNET?}" "${INTERNET:?}"

# Docker cannot publish ports on an internal network, so the load balancer also joins a second network. IP masquerading
# is disabled on that network, so it provides no internet access.
published=$CLUSTER-published

main() {
  local mtu subnets=(--subnet "$SUBNET" ${IPV6_SUBNET:+--ipv6 --subnet "$IPV6_SUBNET"})
  remove_network "$CLUSTER"
  remove_network "$published"
  if [[ ${1:-} == delete ]]; then
    return
  fi
  phase "creating the network $SUBNET"
  docker info >/dev/null 2>&1 ||
    fail "the Docker daemon does not answer" "Docker is not installed, not running, or not accessible to this user" "run \`npm start\`, which sets up Docker"
  if [[ $INTERNET == true ]]; then
    # Behind a VPN, users lower the MTU of Docker's default network, which other networks do not inherit.
    mtu=$(docker network inspect --format '{{index .Options "com.docker.network.driver.mtu"}}' bridge 2>/dev/null) || mtu=
    create_network "$CLUSTER" "${subnets[@]}" ${mtu:+--opt "com.docker.network.driver.mtu=$mtu"}
    return
  fi
  create_network "$CLUSTER" --internal "${subnets[@]}"
  create_network "$published" --opt com.docker.network.bridge.enable_ip_masquerade=false
}

remove_network() {
  local output
  output=$(docker network rm "$1" 2>&1) || is_gone "$1" ||
    fail "the network $1 cannot be removed: $output" "Docker does not answer, or a container is still attached to the network" \
      "check that \`docker info\` works; run docker network inspect $1 to find the attached container, and remove it"
}

# Whether Docker reports that the network does not exist. Other errors, such as an unreachable daemon, do not count.
is_gone() {
  local output
  output=$(docker network inspect "$1" 2>&1) && return 1
  [[ ${output,,} == *"no such network"* || ${output,,} == *"network "*"not found"* ]]
}

create_network() {
  local name=$1
  shift
  docker network create --label "pulumi-kubeadm=$CLUSTER" "$@" "$name" >/dev/null ||
    fail "could not create the network $SUBNET" "another network or interface of this computer has this subnet" "choose another localSubnet"
}

main "$@" </dev/null
