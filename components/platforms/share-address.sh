#!/usr/bin/env bash
# Configures keepalived so that this machine can hold the cluster's virtual IP address.
: "${ADDRESS:?}" "${VIRTUAL_ADDRESS:?}" "${CONFIG:?}" "${keepalived_config:?}" "${address_config:?}" "${address_shares:?}"

main() {
  one_at_a_time
  if [[ ${1:-} == delete ]]; then
    delete_share
    return
  fi
  phase "configuring keepalived for the virtual IP $VIRTUAL_ADDRESS"
  shares_address || refuse_existing_keepalived
  save_desired_config
  command -v keepalived >/dev/null || install_packages keepalived
  put_file "$keepalived_config" 0600 "$(with_leaving_peers)"
  systemctl enable --quiet keepalived
  systemctl reload-or-restart keepalived ||
    fail "keepalived does not start: $(journal_tail keepalived)" "this keepalived version probably lacks a required option" "install a newer keepalived"
  wait_for 30 "a machine to hold the virtual IP $VIRTUAL_ADDRESS" address_is_held ||
    fail "no machine holds the virtual IP $VIRTUAL_ADDRESS" "keepalived runs here, but the machine that should hold the address is unreachable" \
      "see journalctl -u keepalived, and allow VRRP (IP protocol 112) and TCP port 6443 between the machines"
  checksum >>"$address_shares"
}

checksum() {
  sha256sum <<<"$CONFIG" | cut --characters -64
}

refuse_existing_keepalived() {
  if systemctl is-active --quiet keepalived || { dpkg --status keepalived >/dev/null 2>&1 && [[ -e $keepalived_config ]]; }; then
    fail "keepalived is already configured on this machine" "another service uses it, and a machine has only one keepalived.conf" \
      "uninstall keepalived, or use another machine"
  fi
  [[ -z $(ip -4 address show to "$VIRTUAL_ADDRESS") ]] ||
    fail "$VIRTUAL_ADDRESS is an address of this machine" "virtualAddress moves between machines, so it must not be assigned statically" \
      "remove the address from the machine's network settings, or choose a free address"
}

# Saves the desired keepalived configuration in $address_config. The live configuration is generated from this file.
save_desired_config() {
  local interface
  interface=$(ip -4 -oneline address show to "$ADDRESS" | awk '{print $2; exit}')
  [[ -n $interface ]] || fail "no interface has $ADDRESS" "the address under the \"hosts\" key is not assigned to the machine itself, as with NAT" \
    "with virtualAddress, each machine's configured address must be on one of its interfaces"
  [[ -n $(ip -4 route show match "$VIRTUAL_ADDRESS" dev "$interface" scope link) ]] ||
    fail "$VIRTUAL_ADDRESS is not in the subnet of $interface, whose address is $ADDRESS" "a virtual address can only move within one subnet" \
      "choose a free address in the machines' subnet"
  put_file "$address_config" 0600 "\$interface=$interface"$'\n'"$CONFIG"
}

# Prints the desired keepalived configuration, but keeps the VRRP peers that are being removed from the cluster. Those
# machines still run keepalived, and would take over the virtual IP if they stopped receiving VRRP advertisements.
with_leaving_peers() {
  local desired leaving="" heading="unicast_peer {"
  desired=$(<"$address_config")
  if [[ -e $keepalived_config ]]; then
    leaving=$(peers_in "$keepalived_config" | grep --invert-match --line-regexp --fixed-strings --file <(peers_in "$address_config")) || true
  fi
  echo "${desired/"$heading"/"$heading${leaving:+$'\n'}$leaving"}"
}

# peers_in FILE: prints the unicast peers of a keepalived configuration.
peers_in() {
  sed --quiet '/unicast_peer {/,/}/ s/^ *\([0-9.]*\)$/\1/p' "$1"
}

# Whether any machine holds the virtual IP. "Connection refused" counts as yes, because a machine answered at that IP.
address_is_held() {
  local seen
  [[ -z $(ip -4 address show to "$VIRTUAL_ADDRESS") ]] || return 0
  seen=$(timeout 2 bash -c "exec 3<>/dev/tcp/$VIRTUAL_ADDRESS/6443" 2>&1) || [[ $seen == *"Connection refused"* ]]
}

# Removes the keepalived setup when Pulumi deletes the resource, unless Pulumi has already created a replacement.
delete_share() {
  local sum
  [[ -e $address_shares ]] || return 0
  sum=$(checksum)
  sed --in-place "0,/^$sum\$/ {/^$sum\$/d}" "$address_shares"
  if [[ ! -s $address_shares ]]; then
    release_address
  elif [[ $(<"$keepalived_config") != "$(<"$address_config")" ]]; then
    # The machine still shares the virtual IP, and only its peers changed. Reload keepalived instead of stopping it.
    phase "removing the machines that left the cluster from keepalived's peers"
    put_file "$keepalived_config" 0600 "$(<"$address_config")"
    systemctl reload keepalived
  fi
}

main "$@" </dev/null
