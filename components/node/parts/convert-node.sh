#!/usr/bin/env bash
# Moves the kubelet of an adopted kubeadm node from its distribution package to this program's binary and unit.
: "${state_folder:?}"

convert_node() {
  [[ -e $state_folder/unconverted ]] || return 0
  phase "replacing the packaged kubelet of the adopted node"
  back_up_kubelet
  install_programs kubelet
  # The package's drop-in reads flags from /etc/default/kubelet. From now on they come from the stack configuration.
  touch "$state_folder/manages-kubelet-flags"
  reconcile_kubelet_flags
  install_kubelet_unit || true
  put_file /etc/systemd/system/kubelet.service.d/10-kubeadm.conf 0644 "# Hides the drop-in of the kubeadm package."
  systemctl daemon-reload
  systemctl reenable --quiet kubelet containerd
  rm "$state_folder/unconverted"
}
