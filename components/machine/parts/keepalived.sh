#!/usr/bin/env bash
# Defines paths and helpers for keepalived, which moves the cluster's virtual IP address between machines.

readonly keepalived_config=/etc/keepalived/keepalived.conf
# A copy of the keepalived configuration that was last applied.
readonly address_config=/usr/local/lib/pulumi-kubeadm/keepalived.conf
# A reference count: one line for each Pulumi resource that uses keepalived on this machine. keepalived is stopped only
# when the last line is removed, so it keeps running while Pulumi replaces one of those resources.
readonly address_shares=/usr/local/lib/pulumi-kubeadm/keepalived

shares_address() {
  [[ -e $address_config ]]
}

# Whether this machine currently holds the virtual address.
has_address() {
  [[ -n $(ip -4 address show to "$(sed --quiet '/virtual_ipaddress {/ {n; s/ //gp}' "$address_config")") ]]
}

# Stops keepalived and removes its configuration. The package stays installed.
release_address() {
  phase "releasing the virtual address"
  ! command -v keepalived >/dev/null || systemctl disable --quiet --now keepalived
  rm --force "$keepalived_config"{,.new} "$address_shares" "$address_config"{.new,}
}
