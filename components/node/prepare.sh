#!/usr/bin/env bash
# Checks a machine, configures its kernel, and installs containerd, kubeadm and the kubelet.
# Does not disrupt a running node.
: "${KEEP_SWAP:?}" "${ROLE:?}" "${IMAGES[@]-}"

main() {
  one_at_a_time
  wait_for_first_boot
  phase "checking the machine"
  preflight
  claim containerd kubeadm kubelet kubectl
  phase "configuring the kernel"
  prepare_kernel
  order_shutdown_delays
  install_credential_provider
  # kubeadm does not create this directory on workers, and without it the kubelet logs an error every second.
  [[ -d /etc/kubernetes/manifests ]] || install -d -m 0700 /etc/kubernetes/manifests
  # On a node that has already joined, only download the new binaries. The rolling update installs them later.
  if is_node && [[ -e /etc/kubernetes/pulumi-kubeadm/member ]]; then
    if [[ $ROLE == control-plane ]]; then
      # Expired certificates cannot wait for the rolling update, because it needs a working API server.
      renew_expired_certificates
    fi
    phase "downloading binaries and images"
    fetch_ahead
    return
  fi
  phase "installing containerd"
  install_containerd
  import_images "${IMAGES[@]}"
  phase "installing Kubernetes $KUBERNETES_VERSION"
  install_programs kubeadm kubelet kubectl
  install_kubelet_unit
  systemctl enable --quiet kubelet
  if [[ $ROLE == control-plane ]]; then
    phase "installing etcdctl and etcdutl"
    install_etcd_programs etcdctl etcdutl
    # Remove the lost+found of a dedicated etcd disk, because kubeadm requires an empty data directory.
    rmdir /var/lib/etcd/lost+found 2>/dev/null || true
  fi
  clear_fetched
}

is_node() {
  [[ -s /etc/kubernetes/kubelet.conf ]]
}

prepare_kernel() {
  ensure_file /etc/modules-load.d/kubernetes.conf 0644 $'overlay\nbr_netfilter\nnf_conntrack'
  modprobe --quiet --all overlay br_netfilter nf_conntrack || true
  [[ -e /proc/sys/net/bridge/bridge-nf-call-iptables ]] ||
    fail "the kernel has no br_netfilter" "the module is neither built in nor loadable" "install the kernel modules package"
  grep --quiet overlay /proc/filesystems ||
    fail "the kernel has no overlay file system" "the module is neither built in nor loadable" "install the kernel modules package"
  ensure_file /etc/sysctl.d/90-kubernetes.conf 0644 "$(kernel_settings)"
  sysctl --quiet --load=/etc/sysctl.d/90-kubernetes.conf
  if [[ $KEEP_SWAP == true ]]; then
    return
  fi
  swapoff --all
  sed --in-place --regexp-extended 's/^([^#].*[[:space:]]swap[[:space:]].*)$/# pulumi-kubeadm: \1/' /etc/fstab
  # Mask swap.target too, because systemd also activates swap partitions that are not in fstab.
  systemctl mask --quiet swap.target
}

# Orders logind's drop-in files so that the kubelet's delay for graceful node shutdown takes effect.
order_shutdown_delays() {
  # Let logind delay a shutdown by up to 30 s. The kubelet's own drop-in file sorts later, so it can raise this limit.
  ensure_file /etc/systemd/logind.conf.d/50-pulumi-kubeadm.conf 0644 $'[Login]\nInhibitDelayMaxSec=30'
  # Mask the logind drop-in file of unattended-upgrades, which would override the kubelet's shutdown delay.
  ensure_file /etc/systemd/logind.conf.d/unattended-upgrades-logind-maxdelay.conf 0644 "# 50-pulumi-kubeadm.conf"
}

# Prints the sysctls for Kubernetes.
# The conntrack syn_sent timeout is cut from 120 s to 5 s, so that entries for dead pods expire quickly. Until such an
# entry expires, new connections from the same source port keep going to the dead pod.
kernel_settings() {
  cat <<'SETTINGS'
net.bridge.bridge-nf-call-iptables = 1
net.bridge.bridge-nf-call-ip6tables = 1
net.ipv4.ip_forward = 1
net.netfilter.nf_conntrack_tcp_timeout_syn_sent = 5
fs.inotify.max_user_watches = 1048576
fs.inotify.max_user_instances = 8192
vm.overcommit_memory = 1
kernel.panic = 10
kernel.panic_on_oops = 1
SETTINGS
}

main "$@" </dev/null
