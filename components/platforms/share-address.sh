#!/usr/bin/env bash
# Lets this machine have the cluster's virtual address while it is its turn.
: "${ADDRESS:?}" "${VIRTUAL_ADDRESS:?}" "${CONFIG:?}" "${keepalived_config:?}" "${address_config:?}" "${address_shares:?}"

main() {
  one_at_a_time
  if [[ ${1:-} == delete ]]; then
    end_share
    return
  fi
  phase "sharing the virtual address $VIRTUAL_ADDRESS"
  shares_address || refuse_other_use
  describe
  install_keepalived
  put_file "$keepalived_config" 0600 "$(with_leaving_peers)"
  systemctl enable --quiet keepalived
  systemctl reload-or-restart keepalived ||
    fail "keepalived does not start: $(last_words keepalived)" "a version of it that lacks an option, most likely" "install a newer one"
  wait_for 30 "a machine to have $VIRTUAL_ADDRESS" is_somewhere ||
    fail "no machine has $VIRTUAL_ADDRESS" "keepalived runs here, and the machine that has the address is not reached" \
      "see journalctl -u keepalived, and let the machines reach each other with IP protocol 112 and at port 6443"
  checksum >>"$address_shares"
}

checksum() {
  sha256sum <<<"$CONFIG" | cut --characters -64
}

refuse_other_use() {
  if systemctl is-active --quiet keepalived || { dpkg --status keepalived >/dev/null 2>&1 && [[ -e $keepalived_config ]]; }; then
    fail "keepalived has a configuration of somebody's" "the machine shares another address" \
      "take keepalived off it, or give another machine"
  fi
  [[ -z $(ip -4 address show to "$VIRTUAL_ADDRESS") ]] ||
    fail "$VIRTUAL_ADDRESS is an address of this machine" "virtualAddress moves, so no machine may have it by itself" \
      "take it out of the machine's own network settings, or choose a free address"
}

# What is described is kept beside what keepalived uses, which differs while peers leave.
describe() {
  local interface
  interface=$(ip -4 -oneline address show to "$ADDRESS" | awk '{print $2; exit}')
  [[ -n $interface ]] || fail "no interface has $ADDRESS" "hosts gives an address at which others reach the machine, and it has another one" \
    "virtualAddress needs machines whose address in hosts is their own"
  [[ -n $(ip -4 route show match "$VIRTUAL_ADDRESS" dev "$interface" scope link) ]] ||
    fail "$VIRTUAL_ADDRESS is not in the network of $interface, which has $ADDRESS" "a virtual address moves within one network" \
      "choose a free address of the network that the machines share"
  put_file "$address_config" 0600 "\$interface=$interface"$'\n'"$CONFIG"
}

install_keepalived() {
  ! command -v keepalived >/dev/null || return 0
  phase "installing keepalived"
  command -v apt-get >/dev/null ||
    fail "there is no keepalived, and no apt-get to install it with" "the machine is neither Debian nor Ubuntu" \
      "install keepalived, then run \`pulumi up\` again"
  wait_for 300 "the lists of packages" apt-get --quiet update ||
    fail "the lists of packages cannot be read: $LAST_SEEN" "another program keeps their lock, or the machine does not reach its sources" \
      "put right what it says, then run \`pulumi up\` again"
  DEBIAN_FRONTEND=noninteractive apt-get -o DPkg::Lock::Timeout=300 install --yes --quiet keepalived >/dev/null
}

# A machine that leaves shares the address until the update has ended. If it heard nothing by then, it would take it too.
with_leaving_peers() {
  local described leaving="" heading="unicast_peer {"
  described=$(<"$address_config")
  if [[ -e $keepalived_config ]]; then
    leaving=$(peers_in "$keepalived_config" | grep --invert-match --line-regexp --fixed-strings --file <(peers_in "$address_config")) || true
  fi
  echo "${described/"$heading"/"$heading${leaving:+$'\n'}$leaving"}"
}

# peers_in FILE
peers_in() {
  sed --quiet '/unicast_peer {/,/}/ s/^ *\([0-9.]*\)$/\1/p' "$1"
}

# One that refuses a connection is there.
is_somewhere() {
  local seen
  [[ -z $(ip -4 address show to "$VIRTUAL_ADDRESS") ]] || return 0
  seen=$(timeout 2 bash -c "exec 3<>/dev/tcp/$VIRTUAL_ADDRESS/6443" 2>&1) || [[ $seen == *"Connection refused"* ]]
}

# The last one takes all of it away; one that another has followed takes the peers that have left.
end_share() {
  local sum
  [[ -e $address_shares ]] || return 0
  sum=$(checksum)
  sed --in-place "0,/^$sum\$/ {/^$sum\$/d}" "$address_shares"
  if [[ ! -s $address_shares ]]; then
    leave_address
  elif [[ $(<"$keepalived_config") != "$(<"$address_config")" ]]; then
    phase "forgetting machines that have left"
    put_file "$keepalived_config" 0600 "$(<"$address_config")"
    systemctl reload keepalived
  fi
}

main "$@" </dev/null
