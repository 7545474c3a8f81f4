#!/usr/bin/env bash
# Installs the packages that a minimal Debian or Ubuntu lacks. Needs packages.sh.
: "${ROLE:?}"

# On other systems, the preflight checks name the missing commands.
install_missing_packages() {
  local required=() optional=()
  command -v apt-get >/dev/null || return 0
  mapfile -t required < <(required_packages)
  mapfile -t optional < <(optional_packages)
  if ((${#required[@]} > 0)); then
    install_packages "${required[@]}" "${optional[@]}"
  elif ((${#optional[@]} > 0)); then
    # Such a machine may be in a closed network, and works as it is.
    phase "installing ${optional[*]}"
    { apt-get --quiet -o Acquire::Retries=0 -o Acquire::http::Timeout=10 --error-on=any update && apt_install "${optional[@]}"; } &>/dev/null ||
      phase "continuing without ${optional[*]}, which apt-get could not install"
  fi
}

required_packages() {
  missing curl:curl openssl:openssl
  [[ $ROLE == bastion ]] || missing ss:iproute2
  becomes_node || return 0
  missing sysctl:procps modprobe:kmod
  command -v iptables >/dev/null || missing nft:nftables
}

optional_packages() {
  missing update-ca-certificates:ca-certificates
  becomes_node || return 0
  # The kubelet needs D-Bus for graceful node shutdown.
  missing iptables:iptables dbus-send:dbus
  ! command -v iptables >/dev/null || missing nft:nftables
}

becomes_node() {
  [[ $ROLE == control-plane || $ROLE == worker ]]
}

# missing COMMAND:PACKAGE...: prints the packages whose command is missing.
missing() {
  local pair
  for pair in "$@"; do
    command -v "${pair%:*}" >/dev/null || echo "${pair#*:}"
  done
}
