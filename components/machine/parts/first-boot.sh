#!/usr/bin/env bash
# Provides a helper that waits until a new machine has finished its first boot.

# Waits for cloud-init, which installs packages and mounts disks. Its exit code 2 means that it finished with warnings.
wait_for_first_boot() {
  local status=0 output
  command -v cloud-init >/dev/null || return 0
  phase "waiting for cloud-init to finish"
  output=$(timeout 600 cloud-init status --wait --long 2>&1) || status=$?
  ((status == 0 || status == 2)) && return
  output="cloud-init exited with $status: ${output//$'\n'/ }"
  # The file below exists only on machines that the user supplied. Ignore cloud-init errors on those machines, because
  # this program did not configure their cloud-init.
  if [[ -e /var/lib/pulumi-kubeadm/machine-of ]]; then
    echo "$NODE: continuing, although $output"
    return
  fi
  fail "$output" "a package could not be installed, or a disk is missing" \
    "see /var/log/cloud-init-output.log on the machine; to replace the machine, run npm start -- --replace '**::machines-NAME'"
}
