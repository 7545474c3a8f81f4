#!/usr/bin/env bash
# Adds the cluster's addresses to NO_PROXY on machines that have an egress proxy.
: "${DIRECT[@]:?}"

# $DIRECT lists the addresses that must bypass the HTTP proxy. Appends those that NO_PROXY does not cover yet.
# Never reorder or rewrite NO_PROXY: kubeadm copies it into the static pods, so any change restarts them.
keep_cluster_off_proxy() {
  local name entry names=()
  compgen -e | grep --quiet --ignore-case --line-regexp 'https\?_proxy' || return 0
  for name in NO_PROXY no_proxy; do
    [[ -z ${!name:-} ]] || names+=("$name")
  done
  ((${#names[@]} > 0)) || names=(no_proxy)
  for entry in "${DIRECT[@]}"; do
    [[ $entry != "network of "* ]] || entry=$(network_of "${entry##* }")
    for name in "${names[@]}"; do
      is_direct "$entry" "${!name:-}" || export "$name=${!name:+${!name},}$entry"
    done
  done
}

# network_of ADDRESS: prints the CIDR of the local subnet that contains ADDRESS. The other nodes are assumed to be in
# the same subnet, so adding this CIDR to NO_PROXY lets traffic to them bypass the proxy.
network_of() {
  local found bits base
  found=$(ip -4 -oneline address show to "$1" | awk '{print $4; exit}') || true
  bits=${found#*/}
  if [[ -z $found || $bits == 32 ]]; then
    echo "$1"
    return
  fi
  base=$(($(number "$1") >> (32 - bits) << (32 - bits)))
  echo "$((base >> 24)).$((base >> 16 & 255)).$((base >> 8 & 255)).$((base & 255))/$bits"
}

# is_direct ENTRY LIST: whether the NO_PROXY list contains the entry, or a CIDR that includes it.
is_direct() {
  local each all bits=32
  [[ $1 != */* ]] || bits=${1#*/}
  IFS=', ' read -ra all <<<"$2"
  for each in "${all[@]}"; do
    [[ $each == "*" || ${each#.} == "${1#.}" ]] && return
    if [[ $each =~ ^[0-9.]+/[0-9]+$ && $1 =~ ^[0-9.]+(/[0-9]+)?$ ]] && ((${each#*/} <= bits)); then
      (($(number "$each") >> (32 - ${each#*/}) == $(number "$1") >> (32 - ${each#*/}))) && return
    fi
  done
  return 1
}

number() {
  local parts
  IFS=./ read -ra parts <<<"$1"
  echo $(((parts[0] << 24) + (parts[1] << 16) + (parts[2] << 8) + parts[3]))
}
