#!/usr/bin/env bash
# Checks a machine, then gives it a kernel, containerd, kubeadm and kubelet fit for a node. Does not disturb a running one.
: "${KEEP_SWAP:?}" "${ROLE:?}" "${IMAGES[@]-}"

main() {
  one_at_a_time
  wait_for_first_boot
  phase "checking the machine"
  preflight
  claim containerd kubeadm kubelet kubectl
  phase "preparing the kernel"
  prepare_kernel
  order_shutdown_delays
  install_credential_provider
  # kubeadm makes none on a worker, whose kubelet then logs an error each second.
  [[ -d /etc/kubernetes/manifests ]] || install -d -m 0700 /etc/kubernetes/manifests
  # What never came up has nothing to disturb, and must not try again with what it did not start with.
  if is_node && [[ -e /etc/kubernetes/pulumi-kubeadm/member ]]; then
    if [[ $ROLE == control-plane ]]; then
      renew_ended_certificates
    fi
    phase "fetching what it will run"
    fetch_ahead
    return
  fi
  phase "installing containerd"
  install_containerd
  import_images "${IMAGES[@]}"
  phase "installing Kubernetes $KUBERNETES_VERSION"
  install_programs kubeadm kubelet kubectl
  install_kubelet_unit || true
  systemctl enable --quiet kubelet
  if [[ $ROLE == control-plane ]]; then
    phase "installing etcd's tools"
    install_etcd_programs etcdctl etcdutl
    # A disk of its own has this, and kubeadm takes an empty folder only.
    rmdir /var/lib/etcd/lost+found 2>/dev/null || true
  fi
  clear_fetched
}

is_node() {
  [[ -s /etc/kubernetes/kubelet.conf ]]
}

prepare_kernel() {
  write_file /etc/modules-load.d/kubernetes.conf 0644 $'overlay\nbr_netfilter\nnf_conntrack' || true
  modprobe --quiet --all overlay br_netfilter nf_conntrack || true
  [[ -e /proc/sys/net/bridge/bridge-nf-call-iptables ]] ||
    fail "the kernel has no br_netfilter" "the module is neither built in nor loadable" "install the kernel's modules package"
  grep --quiet overlay /proc/filesystems ||
    fail "the kernel has no overlay file system" "the module is neither built in nor loadable" "install the kernel's modules package"
  write_file /etc/sysctl.d/90-kubernetes.conf 0644 "$(kernel_settings)" || true
  sysctl --quiet --load=/etc/sysctl.d/90-kubernetes.conf
  if [[ $KEEP_SWAP == true ]]; then
    return
  fi
  swapoff --all
  sed --in-place --regexp-extended 's/^([^#].*[[:space:]]swap[[:space:]].*)$/# pulumi-kubeadm: \1/' /etc/fstab
  # systemd finds partitions of swap by itself that fstab does not have.
  systemctl mask --quiet swap.target
}

# unattended-upgrades has logind wait 30 s at a shutdown, in a file that is read after the kubelet's, which may ask for more.
# Now it is read before that one. The kubelet has logind read them.
order_shutdown_delays() {
  write_file /etc/systemd/logind.conf.d/50-pulumi-kubeadm.conf 0644 $'[Login]\nInhibitDelayMaxSec=30' || true
  write_file /etc/systemd/logind.conf.d/unattended-upgrades-logind-maxdelay.conf 0644 "# 50-pulumi-kubeadm.conf" || true
}

# An attempt to connect to a Service keeps its pod for syn_sent, 120 s by default, also when Kubernetes has found that pod dead.
# So does each later one from the same port.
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
