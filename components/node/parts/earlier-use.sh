#!/usr/bin/env bash
# Provides two helpers for prepare.sh: downloading binaries before an upgrade, and finding leftover CNI configuration.
: "${ROLE:?}"

# Downloads new binaries without installing them. This shortens an upgrade: prepare.sh calls this function on all nodes
# in parallel, before the rolling update (settle.sh) installs the binaries on one node after another.
fetch_ahead() {
  local name names=()
  for name in kubeadm kubelet kubectl; do
    has_program "$name" || names+=("$name")
  done
  has_containerd || names+=(containerd runc cni-plugins)
  if [[ $ROLE == control-plane ]] && ! { has_etcd_program etcdctl && has_etcd_program etcdutl; }; then
    names+=(etcd)
  fi
  for name in "${names[@]}"; do
    get "$name" >/dev/null
  done
}

# Reports CNI configuration files that were on the machine before this cluster. They could take precedence over the
# cluster's pod network.
check_other_pod_networks() {
  local file claim=/var/lib/pulumi-kubeadm/machine-of
  for file in /etc/cni/net.d/*.{conf,conflist,json}; do
    [[ ! -e $file || $file == */10-flannel.conflist ]] || [[ -e $claim && ! $file -ot $claim ]] ||
      problem pod-network "pods would use the CNI configuration $file; remove that file, or the package that installed it"
  done
}
