#!/usr/bin/env bash
# Provides a helper that waits until a new machine has finished its first boot.

# Waits for cloud-init, which installs packages and mounts disks. Its exit code 2 means that it finished with warnings.
wait_for_first_boot() {
  local status=0 output remedy
  command -v cloud-init >/dev/null || return 0
  phase "waiting for cloud-init to finish"
  output=$(timeout 600 cloud-init status --wait --long 2>&1) || status=$?
  ((status == 0 || status == 2)) && return
  output="cloud-init exited with $status: ${output//$'\n'/ }"
  if ignores_cloud_init; then
    echo "$NODE: continuing, although $output"
    return
  fi
  remedy="to replace the machine, run npm start -- --replace '**::machines-NAME' with its name"
  [[ ! -e /usr/local/lib/pulumi-kubeadm/self-join ]] || remedy="the Auto Scaling group replaces this instance an hour after launch"
  fail "$output" "a package could not be installed, or a disk is missing" "see /var/log/cloud-init-output.log on the machine; $remedy"
}

# True on a machine that the user supplied, because this program did not configure its cloud-init. Also true on a node
# or etcd member that has joined, because the error is then from a later boot.
ignores_cloud_init() {
  [[ -e /var/lib/pulumi-kubeadm/machine-of || -e /etc/kubernetes/pulumi-kubeadm/member || -e /var/lib/pulumi-kubeadm/etcd-member ]]
}
