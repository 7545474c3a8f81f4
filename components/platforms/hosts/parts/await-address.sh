#!/usr/bin/env bash
# Waits until a network interface has the IP $ADDRESS, because some clouds attach the private network after boot.
: "${ADDRESS:?}" "${ROLE:?}"

await_address() {
  # Do not wait if the `ip` command is missing. The preflight checks report that later.
  if ! command -v ip >/dev/null || has_own_address >/dev/null; then
    return 0
  fi
  phase "waiting for a network interface with the address $ADDRESS"
  case $ROLE in
  # A bastion or load balancer may be behind NAT, so it is not an error if no interface has the address.
  bastion | load-balancer)
    wait_for 120 "the address $ADDRESS" has_own_address || phase "assuming that $ADDRESS is forwarded here by NAT"
    ;;
  *)
    wait_for 300 "the address $ADDRESS" has_own_address ||
      fail "no network interface has $ADDRESS; $LAST_SEEN" "the private network is not attached or configured, or the address under the \"hosts\" key is wrong" \
        "configure the interface, or set \"address\" to an IP of one of the machine's interfaces and \"host\" to the address for SSH; then run \`pulumi up\` again"
    ;;
  esac
}

has_own_address() {
  local addresses
  addresses=$(ip -4 -oneline address | awk '{ sub("/.*", "", $4); printf " %s", $4 }')
  echo "the machine has$addresses"
  [[ "$addresses " == *" $ADDRESS "* ]]
}
