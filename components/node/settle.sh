#!/usr/bin/env bash
# Reconciles a running node's binaries, settings and certificates with the configuration.
# Restarts only components that changed.
: "${ROLE:?}" "${IMAGES[@]-}"
: "${kubelet_config:?}" "${kubelet_flags:?}" "${FILE_PATHS[@]-}" "${REGISTRIES[@]-}" "${containerd_settings:?}" "${CONTAINERD_SETTINGS[@]-}"

main() {
  local own=()
  one_at_a_time
  start_log settle
  keep_cluster_off_proxy
  phase "reconciling the node's configuration"
  save_edited_files
  install_containerd
  import_images "${IMAGES[@]}"
  install_programs kubeadm kubectl
  if_included convert_node
  if_included rotate_keys
  place_files
  if [[ $ROLE == control-plane ]]; then
    reconcile_control_plane
    if_included publish_authorities
  fi
  reconcile_kubelet
  clear_fetched
  if [[ $ROLE == control-plane ]]; then
    mapfile -t own < <(static_pod_manifests && backup_files)
    print_certificate_expiry
  fi
  record_managed_files "${own[@]}"
}

# if_included FUNCTION: calls FUNCTION if it is defined. It may come from an optional file in parts/.
if_included() {
  if declare -F "$1" >/dev/null; then "$1"; fi
}

# record_managed_files FILE...: saves checksums of the node's configuration files, so that drift can be detected later.
# The arguments are added to the list of files below.
record_managed_files() {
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
  ! manages_kubelet_flags || files+=("$kubelet_flags")
  record_files "${files[@]}"
}

main "$@" </dev/null
