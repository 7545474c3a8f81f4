#!/usr/bin/env bash
# Preflight checks for pod networking: VXLAN, what kube-proxy needs, and a resolver that pods can reach.
: "${CNI:?}" "${KUBE_PROXY_MODE:?}" "${KUBERNETES_VERSION:?}" "${RESOLV_CONF?}"

check_pod_network() {
  check_iptables
  if [[ $KUBE_PROXY_MODE == nftables ]] && ! command -v nft >/dev/null; then
    problem nftables "nft is missing; install nftables or set kubeProxyMode: iptables"
  fi
  # The vxlan kernel module may be built in, loaded, or loadable.
  if [[ $CNI == flannel && ! -e /sys/module/vxlan ]] && ! modinfo vxlan >/dev/null 2>&1; then
    problem vxlan "the kernel has no VXLAN, which flannel needs; install the extra kernel modules (on Ubuntu, linux-modules-extra-$(uname -r))"
  fi
  ! declare -F check_ipv6 >/dev/null || check_ipv6
  check_kernel_for_kube_proxy
  warn_of_loopback_resolver
}

# kube-proxy brings its own iptables, but resetting the machine needs the host's command to remove the rules.
check_iptables() {
  if [[ $KUBE_PROXY_MODE == iptables ]] || { [[ $KUBE_PROXY_MODE == auto ]] && ! command -v nft >/dev/null; }; then
    check_commands iptables
  elif [[ $KUBE_PROXY_MODE == auto && $KUBERNETES_VERSION == 1.3[0-6].* ]] && ! command -v iptables >/dev/null; then
    # Before 1.37, "auto" chooses iptables even if nft exists. Such a machine works, so it is not refused.
    echo "$NODE: iptables is missing, so a reset would leave kube-proxy's rules until the next boot; install iptables"
  fi
}

check_kernel_for_kube_proxy() {
  [[ $(printf '%s\n' 5.13 "$(uname -r)" | sort --version-sort | head -n 1) != 5.13 ]] || return 0
  case $KUBE_PROXY_MODE in
    nftables) problem nftables "kernel $(uname -r) is too old for kube-proxy's nftables, which needs 5.13; set kubeProxyMode: iptables" ;;
    auto) echo "$NODE: kernel $(uname -r) is too old for kube-proxy's nftables; if the cluster uses that mode, set kubeProxyMode: iptables" ;;
  esac
}

# Warns if the kubelet's resolv.conf lists a loopback nameserver, which makes CoreDNS forward queries to itself.
# systemd-resolved is fine: kubeadm detects it and points the kubelet at a file with the upstream nameservers.
warn_of_loopback_resolver() {
  local file=${RESOLV_CONF:-/etc/resolv.conf} own
  own=$(awk '$1 == "nameserver" && $2 ~ /^(127\.|::1$)/ {print $2; exit}' "$file" 2>/dev/null) || true
  [[ -n $own ]] || return 0
  [[ -n $RESOLV_CONF ]] || ! systemctl is-active --quiet systemd-resolved || return 0
  echo "$NODE: $file lists the nameserver $own, a loopback address: CoreDNS would query itself and crash-loop on this node; set the kubelet's resolvConf to a file with other resolvers"
}
