#!/usr/bin/env bash
# Detects whether an existing machine is already used for something else.

# Fails if the machine is already used for something else, and lists all the evidence. Changes nothing.
refuse_used_machine() {
  local path name found=()
  for path in /etc/kubernetes/{kubelet.conf,manifests/*.yaml,pki/ca.crt} /var/lib/etcd/member /etc/etcd/pki; do
    [[ ! -e $path ]] || found+=("$path exists")
  done
  for name in kubelet containerd docker crio etcd; do
    ! has_service "$name" || found+=("the service $name is installed")
  done
  if haproxy_is_configured; then
    found+=("HAProxy is already configured")
  fi
  ((${#found[@]} == 0)) || fail "$(printf '%s; ' "${found[@]}")the machine is already in use" \
    "the machine is a node of another cluster, or runs other services" \
    "check the address, or use another machine; if this is your cluster and its Pulumi state is missing, restore the state (docs/tasks/state.md); reinstall the machine only if nothing on it is needed: that deletes its etcd data and volumes for good"
}

# Whether a systemd service is installed. A drop-in alone, such as proxy settings for containerd, does not count.
has_service() {
  [[ -n $(systemctl show --property FragmentPath --value "$1.service") ]]
}

# Whether someone has configured HAProxy. On Debian only an edited config file counts, because merely installing the
# package writes a default config and starts the service.
haproxy_is_configured() {
  local config=/etc/haproxy/haproxy.cfg
  [[ -e $config ]] || return 1
  if dpkg --status haproxy >/dev/null 2>&1; then
    # Check whether haproxy.cfg was edited. `dpkg --verify` lists the files that differ from the package.
    [[ $(dpkg --verify haproxy || true) == *"$config"* ]]
  else
    systemctl is-active --quiet haproxy
  fi
}
