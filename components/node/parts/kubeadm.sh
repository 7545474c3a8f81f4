#!/usr/bin/env bash
# Writes kubeadm's input files, runs kubeadm, and explains its failures.
: "${CONFIG:?}" "${FILE_PATHS[@]-}" "${FILE_MODES[@]-}" "${FILE_CONTENTS[@]-}"

state_folder=/etc/kubernetes/pulumi-kubeadm
patches_folder=$state_folder/patches

# Make kubectl use this control plane's admin.conf, and keep its discovery cache out of root's home directory.
export KUBECACHEDIR=/var/lib/pulumi-kubeadm/kubectl
kubectl_options=(--kubeconfig /etc/kubernetes/admin.conf --request-timeout 30s)
kubectl() { command kubectl "${kubectl_options[@]}" "$@"; }

# Whether this machine has joined the cluster, judged by a marker file that is written after kubeadm succeeds. The
# marker is in /etc/kubernetes, so a machine no longer counts as joined once that folder is wiped.
is_member() {
  [[ -e $state_folder/member ]]
}

mark_member() {
  install -D --mode 0600 /dev/null "$state_folder/member"
  sync "$state_folder/member"
}

# Whether an earlier init or join left files behind. The kubelet's config.yaml counts too: it is the only leftover if a
# worker's kubelet fails to start.
has_leftovers() {
  [[ -n $(find /etc/kubernetes/manifests /etc/kubernetes/kubelet.conf /etc/kubernetes/bootstrap-kubelet.conf \
    /var/lib/kubelet/config.yaml /var/lib/etcd/member -maxdepth 1 ! -type d -print -quit 2>/dev/null) || -d /var/lib/etcd/member ]]
}

# clear_leftovers [COMMAND]: if an interrupted init or join left files behind, runs COMMAND and then `kubeadm reset`.
# kubeadm refuses to run again while those files exist. The reset also deletes the PKI.
clear_leftovers() {
  local file
  wait_for 600 "another kubeadm process to finish" kubeadm_is_gone ||
    fail "another kubeadm process is still running" "the process hangs" "kill that process, then run \`pulumi up\` again"
  has_leftovers || return 0
  phase "cleaning up after an interrupted kubeadm run"
  "${1:-true}"
  kubeadm reset --force --cleanup-tmp-dir >>"$log_file" 2>&1 ||
    fail "kubeadm reset failed" "see the log below" "reset the machine by hand, or replace it"
  rm --recursive --force "$state_folder"
  # Delete the cluster's CNI files, but keep those that predate the cluster, such as podman's networks.
  for file in /etc/cni/net.d/*; do
    [[ $file -ot /var/lib/pulumi-kubeadm/machine-of ]] || rm --recursive --force "$file"
  done
  # Remove flannel's subnet file and the bridge: pods cannot start while these still have the previous podCIDR.
  rm --recursive --force /run/flannel
  [[ ! -e /sys/class/net/cni0 ]] || ip link delete cni0
  # If /var/lib/etcd is a mount point, rm empties it and then fails to remove it. Ignore that error.
  rm --recursive --force /var/lib/etcd 2>/dev/null || true
  # containerd can crash while kubeadm reset removes containers. systemd restarts it after 2 s.
  wait_for 60 "containerd to answer" ctr version ||
    fail "containerd does not answer after the reset" "see journalctl -u containerd" "fix the reported error"
}

kubeadm_is_gone() {
  ! pidof kubeadm
}

start_log() {
  log_file=/var/log/pulumi-kubeadm/$1.log
  install -D --mode 0600 /dev/null "$log_file"
}

# Writes the certificates and other files under /etc/kubernetes, and replaces this node's kubeadm patches.
place_files() {
  local index
  rm --recursive --force "$patches_folder"
  install -d -m 0700 "$patches_folder"
  for index in "${!FILE_PATHS[@]}"; do
    ensure_file "/etc/kubernetes/${FILE_PATHS[index]}" "${FILE_MODES[index]}" "${FILE_CONTENTS[index]}"
  done
  if uses_cgroup_v1; then
    echo 'failCgroupV1: false' >"$patches_folder/kubeletconfiguration9+strategic.yaml"
  fi
}

# Prints the kubeadm flag that ignores the SystemVerification check on cgroup v1, where that check always fails.
# A cgroup v1 machine gets this far only if the user has set the config key `allowCgroupV1`.
preflight_flag() {
  if uses_cgroup_v1; then
    echo --ignore-preflight-errors=SystemVerification
  else
    echo --ignore-preflight-errors=
  fi
}

uses_cgroup_v1() {
  [[ $(stat -fc %T /sys/fs/cgroup) != cgroup2fs ]]
}

# run_kubeadm COMMAND [FLAG...]: runs kubeadm. The configuration is passed through a pipe, to keep the bootstrap token
# off the disk. Two failed preflight checks are retried, which is safe because kubeadm has not changed anything yet:
# - The system check found no kernel configuration, as in a container on Debian or Ubuntu. The retry ignores that check.
# - containerd did not answer within 2 s, which can happen on a busy machine.
run_kubeadm() {
  local tries=1
  until kubeadm "$@" --config <(echo "$CONFIG") >>"$log_file" 2>&1; do
    if [[ $* != *SystemVerification* ]] && lacks_only_kernel_config; then
      set -- "$@" --ignore-preflight-errors=SystemVerification
      # Drop the error from the log, or it would be taken for the cause of a later failure.
      : >"$log_file"
    else
      [[ $((tries++)) -lt 3 && $(tail -n 5 "$log_file") == *"ERROR CRI"*DeadlineExceeded* ]] || return
      sleep 5
    fi
  done
}

# Whether kubeadm's system check failed, but only because it could not read the kernel's configuration.
lacks_only_kernel_config() {
  local errors
  errors=$(grep 'ERROR SystemVerification' "$log_file") && ! grep -qv 'failed to parse kernel config' <<<"$errors"
}

# Fails with the likely cause of kubeadm's error, found by matching its log (except warnings) against known_causes.
explain_kubeadm() {
  local seen pattern cause repair
  seen=$(grep --extended-regexp '^(error|\s*\[ERROR|.*(Unfortunately|timed out|deadline))' "$log_file" | tail -n 2 | cut -c1-400 | paste -sd' ') || true
  journalctl --unit kubelet --no-pager --lines 15 --output cat >>"$log_file" 2>/dev/null || true
  while IFS='#' read -r pattern cause repair; do
    if grep --invert-match --fixed-strings '[WARNING' "$log_file" | grep --extended-regexp "$pattern" >/dev/null; then
      fail "${seen:-kubeadm failed}" "$cause" "$repair"
    fi
  done < <(known_causes)
  fail "${seen:-kubeadm failed}" "unknown" "see the log below"
}

# Prints the known kubeadm errors as PATTERN#CAUSE#FIX lines. The first match wins, so put specific patterns first.
# Do not add a pattern for "required cgroups disabled": kubeadm prints that text for any kubelet failure.
known_causes() {
  cat <<'CAUSES'
ERROR ImagePull|failed to pull image#an image could not be pulled#check that the registry is reachable
are pinned|unknown authority#the endpoint has a certificate from another CA#check whether the load balancer routes to another cluster
JWS signature|token.*(invalid|expired)#the bootstrap token is no longer valid#run `pulumi up` again, which renews the token
not yet valid|certificate has expired#the clock is wrong#set the clock
ERROR Port-[0-9]+#a Kubernetes port is in use#stop the process that listens on it
no space left#the disk is full#free space in /var
host using cgroup v1#the cgroup setup is not supported#boot with cgroup v2, or set allowCgroupV1
missing required cgroups#a required cgroup controller is disabled#enable the named controller
unexpected kernel config#the kernel lacks a required option#boot a kernel with the named option
ERROR SystemVerification#kubeadm's system check failed#fix the reported error
ERROR CRI#containerd does not answer#see journalctl -u containerd
ERROR Swap|running with swap on#swap is on#disable swap
version skew|not compatible#kubeadm and the cluster differ in version#use the cluster's kubernetesVersion
can only promote a learner|too many learner|unhealthy cluster#etcd refused the member#check etcd for stale members
kubelet is not healthy#the kubelet is not running#see the log below, or journalctl -u kubelet
connection refused#the endpoint refused the connection#check the load balancer and the API servers
deadline exceeded|i/o timeout|timed out#a request timed out#check the endpoint and the kubelet log below
\[ERROR #a preflight check of kubeadm failed#fix the reported error
CAUSES
}
