#!/usr/bin/env bash
# Switches a node from the deb or rpm kubelet to the kubelet binary and systemd unit that pulumi-kubeadm installs.
# Used when pulumi-kubeadm takes over an existing kubeadm cluster.
: "${state_folder:?}" "${IS_ADOPTED:?}"

convert_node() {
  [[ -e $state_folder/unconverted ]] || return 0
  phase "replacing the kubelet that the package manager installed"
  back_up_kubelet
  install_programs kubelet
  # From now on, kubelet flags come from the stack configuration instead of /etc/default/kubelet.
  touch "$state_folder/manages-kubelet-flags"
  reconcile_kubelet_flags
  install_kubelet_unit
  put_file /etc/systemd/system/kubelet.service.d/10-kubeadm.conf 0644 "# Hides the drop-in of the kubeadm package."
  systemctl daemon-reload
  systemctl reenable --quiet kubelet containerd
  rm "$state_folder/unconverted"
}
