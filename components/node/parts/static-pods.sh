#!/usr/bin/env bash
# Compares the control plane's static pod manifests with those that kubeadm would generate, and applies the differences.
: "${state_folder:?}" "${log_file?}" "${kubelet_before:?}" "${phase_name:?}"

readonly manifests=/etc/kubernetes/manifests
readonly described=$state_folder/described
readonly replaced=$state_folder/replaced
# The same startup timeout as kubeadm's.
readonly start_seconds=300

# Generates the desired manifests in a separate folder, with a kubeadm dry run.
generate_manifests() {
  rm --recursive --force "$described"
  install -d -m 0700 "$described"
  local -x KUBEADM_INIT_DRYRUN_DIR=$described
  run_kubeadm init phase control-plane all --dry-run || explain_kubeadm
  run_kubeadm init phase etcd local --dry-run || explain_kubeadm
  # Clear the log: the manifests that a dry run prints would only clutter a later failure report.
  : >"$log_file"
}

# manifest_is_current COMPONENT: whether the installed manifest equals the desired one. Ignores etcd's --initial-cluster
# flags, which matter only on its first start.
manifest_is_current() {
  cmp --silent <(without_first_start "$manifests/$1.yaml") <(without_first_start "$described/$1.yaml")
}

without_first_start() {
  sed '/^ *- --initial-cluster/d' "$1" 2>/dev/null
}

# The functions below restart a static pod by removing its manifest and then adding the new one. Overwriting the
# manifest would be slower: the kubelet takes 10 to 15 s to apply an overwritten file.

# The static pods that this script has stopped for a restart, such as etcd.
stopped_components=()

# restart_static_pods COMPONENT...: stops these components, then starts them with the new manifests: etcd first, then
# the API server, then the others. A component that does not become healthy is rolled back. The script survives a lost
# SSH connection, and its EXIT trap restores any missing manifest.
restart_static_pods() {
  local component others=()
  install -d -m 0700 "$replaced"
  trap '' PIPE
  trap restore_previous_manifests EXIT
  for component in kube-apiserver kube-controller-manager kube-scheduler; do
    [[ " $* " != *" $component "* ]] || stop_static_pod "$component"
  done
  for component in "$@"; do
    [[ $component == etcd ]] || wait_until_stopped "$component"
  done
  if [[ " $* " == *" etcd "* ]]; then
    stop_static_pod etcd
    wait_until_stopped etcd
  fi
  wait_for_kubelet_cleanup
  [[ " $* " != *" kube-apiserver "* ]] || upgrade_kubelet
  [[ " $* " != *" etcd "* ]] || start etcd
  [[ " $* " != *" kube-apiserver "* ]] || start kube-apiserver
  for component in kube-controller-manager kube-scheduler; do
    [[ " $* " != *" $component "* ]] || others+=("$component")
  done
  start "${others[@]}"
  trap - EXIT PIPE
  rm --recursive --force "$replaced"
}

# Upgrades the kubelet binary while the static pods are stopped.
# Doing it later would restart those pods again: a kubelet of a new minor version abruptly restarts running static pods.
upgrade_kubelet() {
  ! has_program kubelet || return 0
  back_up_kubelet
  [[ -e $kubelet_before/program ]] || return 0
  phase "upgrading the kubelet"
  install_programs kubelet
  systemctl restart kubelet
  # Roll back only if the new kubelet fails, for example because it rejects the old configuration.
  # A later step then upgrades the binary and the configuration together.
  wait_for 20 "the new kubelet to be healthy" kubelet_stays_healthy || restart_previous_kubelet
}

# Restores the old manifest of each component whose restart has not succeeded. Rolling back the API server also rolls
# back the kubelet, because a kubelet must not be newer than the API server.
restore_previous_manifests() {
  local component
  if [[ -e $replaced/kube-apiserver.yaml && -e $kubelet_before/program ]]; then
    restart_previous_kubelet || true
  fi
  for component in "${stopped_components[@]}"; do
    if [[ -e $replaced/$component.yaml ]]; then
      rm --force "$manifests/$component.yaml"
      mv "$replaced/$component.yaml" "$manifests/$component.yaml"
    fi
  done
}

# Puts back any manifest that is missing because an earlier run was killed during a restart, so that the following steps
# find a complete control plane.
restore_missing_manifests() {
  local file component away=()
  for file in "$replaced"/*.yaml; do
    component=${file##*/} component=${component%.yaml}
    [[ -e $file && ! -e $manifests/$component.yaml ]] || continue
    phase "restoring the manifest of $component, which an interrupted update removed"
    cp "$file" "$replaced/$component.new"
    mv "$replaced/$component.new" "$manifests/$component.yaml"
    away+=("$component")
  done
  for component in "${away[@]}"; do
    wait_for "$start_seconds" "$component to be healthy again" is_healthy "$component" || true
  done
}

# verify_interrupted_restarts SKIP...: checks the health of static pods that an interrupted run restarted.
# SKIP names components that need no check, because they are about to be restarted again.
verify_interrupted_restarts() {
  local file component
  for file in "$replaced"/*.yaml; do
    component=${file##*/} component=${component%.yaml}
    [[ -e $file && " $* " != *" $component "* ]] || continue
    wait_for "$start_seconds" "$component to be healthy" is_healthy "$component" ||
      fail "$component is not healthy: $(pod_log_tail "$component")" "an interrupted \`pulumi up\` started $component with the new manifest" \
        "fix the reported error, then run \`pulumi up\` again"
    rm --force "$file" "${file%.yaml}.slice"
  done
}

# stop_static_pod COMPONENT: moves the manifest away, which makes the kubelet stop the pod.
stop_static_pod() {
  local pid
  [[ -e $manifests/$1.yaml ]] || return 0
  phase "stopping $1"
  pid=$(container_pid "$1")
  if [[ -n $pid ]]; then
    sed --quiet 's#.*/\(kubepods[^/]*\.slice\)/cri-.*#\1#p' "/proc/$pid/cgroup" | head -n 1 >"$replaced/$1.slice"
  fi
  rm --force "$replaced/$1.yaml"
  stopped_components+=("$1")
  mv "$manifests/$1.yaml" "$replaced/$1.yaml"
}

# start COMPONENT...: starts these components in parallel, and waits until they are healthy.
start() {
  local since component
  since=$(date +%s)
  for component in "$@"; do
    phase "starting $component"
    cp "$described/$component.yaml" "$replaced/$component.new"
    mv "$replaced/$component.new" "$manifests/$component.yaml"
  done
  for component in "$@"; do
    phase_name="starting $component"
    wait_for "$start_seconds" "$component to be healthy" is_healthy_or_crash_looping "$component" "$since" || roll_back "$component"
    ! is_crash_looping "$component" "$since" || roll_back "$component"
    rm --force "$replaced/$component.yaml"
  done
}

is_healthy_or_crash_looping() {
  is_healthy "$1" || is_crash_looping "$@"
}

# roll_back COMPONENT: handles a component that failed to start. Restores the old manifests of all components that are
# still down, then fails with an error that shows COMPONENT's last log lines.
roll_back() {
  local seen=$LAST_SEEN output cause="probably an invalid flag or file, or an incompatible version"
  output=$(pod_log_tail "$1")
  [[ $seen != *"[-]etcd"* ]] || cause="etcd does not answer: its disk is slow, or too few members are running"
  restore_previous_manifests
  wait_for 60 "$1 to be healthy after the rollback" is_healthy "$1" || true
  fail "$1 did not become healthy with its changed manifest: $output" "$cause; the change was rolled back" \
    "fix the reported error, then run \`pulumi up\` again"
}
