#!/usr/bin/env bash
# Reconciles a control plane's certificates and static pods.
: "${MIRROR?}"
: "${state_folder:?}" "${described:?}" "${manifests:?}" "${restart_mark:?}" "${log_file?}"

reconcile_control_plane() {
  local components
  if [[ -n $SNAPSHOT_SCRIPT ]]; then
    install_backup /etc/kubernetes/pki/etcd/{ca.crt,healthcheck-client.crt,healthcheck-client.key}
  fi
  restore_missing_manifests
  generate_manifests
  refuse_dropping_encryption
  pull_images
  reconcile_certificates
  mapfile -t components < <(components_to_restart)
  verify_interrupted_restarts "${components[@]}"
  if ((${#components[@]} > 0)); then
    snapshot_first
    wait_for_other_control_planes "${components[@]}"
    restart_static_pods "${components[@]}"
    rm --force "$restart_mark"
  fi
  remove_earlier_files
  reconcile_cluster_config
}

# Fails if Secrets are encrypted but the new API server manifest has no encryption configuration. This can happen if the
# user reverts `encryptionKeyVersion` after an interrupted `pulumi up`.
refuse_dropping_encryption() {
  local file=/etc/kubernetes/pulumi-kubeadm-encryption/config.yaml
  [[ -e $file && $(grep --after-context 1 providers: "$file") == *secretbox* ]] || return 0
  grep --quiet --fixed-strings "$file" "$described/kube-apiserver.yaml" ||
    fail "the API server encrypts Secrets, and this change would remove its keys" "encryption was enabled by an unfinished \`pulumi up\`, and encryptionKeyVersion was then reverted" \
      "set encryptionKeyVersion to $(grep --count secretbox "$file"), then run \`pulumi up\` again"
}

# Deletes outdated copies of the files configured in `controlPlaneFiles`. Each change writes the files to a new folder.
# By now the static pods have restarted with that folder, so the old folders are unused.
remove_earlier_files() {
  local folder
  for folder in "$state_folder"/files/*; do
    [[ ! -d $folder || " ${FILE_PATHS[*]}" == *" ${folder#/etc/kubernetes/}/"* ]] || rm --recursive --force "$folder"
  done
}

# Pulls the new control plane images before the old pods are stopped, to keep the outage short.
pull_images() {
  local image missing
  # With a file:// mirror, the images are imported instead of pulled, unless `imageRepository` is set.
  [[ $MIRROR != file://* || $CONFIG == *$'\nimageRepository: '* ]] || return 0
  missing=$(missing_images)
  [[ -n $missing ]] || return 0
  phase "pulling images"
  ! changes_version || run_kubeadm config images pull || explain_kubeadm
  # Ignore errors: an image set by a kubeadm patch may need registry credentials, which `ctr` does not have.
  # The kubelet pulls such an image later.
  for image in $(missing_images); do
    containerd_client --timeout 10m images pull --hosts-dir /etc/containerd/certs.d "$image" >/dev/null 2>>"$log_file" || true
  done
}

missing_images() {
  local image present
  present=$(containerd_client images list --quiet)
  sed --quiet 's/^[ -]*image: //p' "$described"/*.yaml | sort --unique | grep --invert-match --line-regexp --fixed-strings --file <(echo "$present") || true
}

# Prints the path in /etc/kubernetes/manifests of each desired static pod. $described holds the desired manifests.
static_pod_manifests() {
  local path
  for path in "$described"/*.yaml; do
    echo "$manifests/${path##*/}"
  done
}

# Prints the components whose manifest or certificates changed.
# If etcd restarts, the API server restarts too, because it can hang when etcd stops first.
components_to_restart() {
  local component etcd=no
  for component in etcd kube-apiserver kube-controller-manager kube-scheduler; do
    [[ -e $described/$component.yaml ]] || continue
    if [[ $component == kube-apiserver && $etcd == yes ]] || ! manifest_is_current "$component" ||
      grep --quiet --line-regexp "$component" "$restart_mark" 2>/dev/null; then
      echo "$component"
      [[ $component != etcd ]] || etcd=yes
    fi
  done
}

# Takes an etcd snapshot before a version change, or before a change of etcd settings that could damage the data.
snapshot_first() {
  # Skip if etcd is external (no desired manifest), or is stopped for a restart (no installed manifest).
  [[ -e $described/etcd.yaml && -e $manifests/etcd.yaml ]] || return 0
  if changes_version; then
    snapshot_before "v$KUBERNETES_VERSION" is_healthy etcd
  elif ! manifest_is_current etcd; then
    snapshot_before etcd-settings is_healthy etcd
  fi
}
