#!/usr/bin/env bash
# Waits for cloud-init to install packages and mount disks on a new machine.

# Waits for cloud-init, if the machine has it. Exit code 2 means that cloud-init finished with warnings, and is
# accepted.
wait_for_first_boot() {
  local status=0 output
  command -v cloud-init >/dev/null || return 0
  phase "waiting for cloud-init to finish"
  output=$(timeout 600 cloud-init status --wait --long 2>&1) || status=$?
  ((status == 0 || status == 2)) && return
  output="cloud-init exited with $status: ${output//$'\n'/ }"
  # Ignore cloud-init errors if the user supplied the machine, because its cloud-init setup is unrelated to this
  # cluster. The file machine-of exists only on user-supplied machines.
  if [[ -e /var/lib/pulumi-kubeadm/machine-of ]]; then
    echo "$NODE: continuing, although $output"
    return
  fi
  fail "$output" "a package could not be installed, or a disk is missing" \
    "see /var/log/cloud-init-output.log on the machine; to replace the machine, run npm start -- --replace '**::machines-NAME'"
}
