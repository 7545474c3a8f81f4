#!/usr/bin/env bash
# Preflight checks for a node of a dual-stack cluster.
: "${ADDRESS:?}" "${IPV6_ADDRESS:?}" "${CNI:?}"

check_ipv6() {
  local scope
  # IPv6 must be enabled in net.ipv6.conf.all, or kube-proxy silently serves only IPv4. It must also be enabled in
  # net.ipv6.conf.default, because the pod network's new interfaces inherit that setting.
  for scope in all default; do
    if [[ $(ipv6_setting "$scope" disable_ipv6) != 0 ]]; then
      problem ipv6 "IPv6 is disabled; set net.ipv6.conf.$scope.disable_ipv6=0 in /etc/sysctl.d, and boot without ipv6.disable=1"
      return
    fi
  done
  check_ipv6_address
  check_router_advertisements
}

check_ipv6_address() {
  local interface
  if ! wait_for 30 "the address $IPV6_ADDRESS" interface_of -6 "$IPV6_ADDRESS"; then
    problem ipv6-address "no interface has $IPV6_ADDRESS; configure it on the machine, or correct ipv6Address"
    return
  fi
  interface=$(interface_of -6 "$IPV6_ADDRESS")
  [[ $CNI != flannel || $interface == "$(interface_of -4 "$ADDRESS")" ]] ||
    problem ipv6-address "$IPV6_ADDRESS is on $interface, but $ADDRESS is not; flannel needs both on one interface"
}

# Reports interfaces that would lose their IPv6 default route when forwarding is enabled. That happens if the route
# comes from router advertisements and accept_ra is 1.
check_router_advertisements() {
  local interface
  for interface in $(ip -6 route show default proto ra | sed --quiet 's/.* dev \([^ ]*\).*/\1/p'); do
    [[ $(ipv6_setting "$interface" accept_ra) != 1 ]] ||
      problem ipv6-route "enabling IPv6 forwarding would remove the IPv6 default route; set net.ipv6.conf.${interface//.//}.accept_ra=2 in /etc/sysctl.d"
  done
}

ipv6_setting() {
  cat "/proc/sys/net/ipv6/conf/$1/$2" 2>/dev/null || true
}

interface_of() {
  ip "$1" -oneline address show to "$2" | awk 'NR == 1 {print $2} END {exit NR == 0}'
}
