#!/usr/bin/env bash
# Brings a running node to what is described: its programs, settings and certificates. Restarts only what differs.
: "${ROLE:?}" "${IMAGES[@]-}"
: "${kubelet_config:?}" "${FILE_PATHS[@]-}" "${REGISTRIES[@]-}" "${containerd_settings:?}" "${CONTAINERD_SETTINGS[@]-}"

main() {
  local own=()
  one_at_a_time
  start_log settle
  keep_cluster_off_proxy
  phase "comparing it with its description"
  install_containerd
  import_images "${IMAGES[@]}"
  install_programs kubeadm kubectl
  place_files
  if [[ $ROLE == control-plane ]]; then
    settle_control_plane
  fi
  settle_kubelet
  clear_fetched
  if [[ $ROLE == control-plane ]]; then
    mapfile -t own < <(described_static_pods && backup_files)
    certificates_end
  fi
  record_described_files "${own[@]}"
}

# record_described_files FILE...: these, and each other one that settling writes, as it has left it.
record_described_files() {
  local path files=("$@" /etc/containerd/config.toml /etc/systemd/system/{containerd,kubelet}.service "$kubelet_config")
  for path in "${FILE_PATHS[@]}"; do
    files+=("/etc/kubernetes/$path")
  done
  for path in "${REGISTRIES[@]}"; do
    files+=("$(mirror_file "$path")")
  done
  for path in "${!CONTAINERD_SETTINGS[@]}"; do
    files+=("$containerd_settings/$path.toml")
  done
  [[ -z $CONTAINERD_ENVIRONMENT ]] || files+=("$containerd_settings/environment")
  record_files "${files[@]}"
}

main "$@" </dev/null
