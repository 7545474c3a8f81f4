#!/usr/bin/env bash
# A control plane as it is described: its certificates and its static pods.
: "${MIRROR?}"
: "${state_folder:?}" "${described:?}" "${manifests:?}" "${restart_mark:?}" "${log_file?}"

settle_control_plane() {
  local components
  if [[ -n $SNAPSHOT_SCRIPT ]]; then
    install_backup /etc/kubernetes/pki/etcd/{ca.crt,healthcheck-client.crt,healthcheck-client.key}
  fi
  put_back_what_is_away
  describe_manifests
  keep_encryption
  pull_images
  settle_certificates
  mapfile -t components < <(components_to_restart)
  see_interrupted_healthy "${components[@]}"
  if ((${#components[@]} > 0)); then
    snapshot_first
    wait_for_the_others "${components[@]}"
    restart_static_pods "${components[@]}"
    rm --force "$restart_mark"
  fi
  remove_earlier_files
  settle_records
}

# The stack does not know of encryption that was begun in an update which did not complete.
keep_encryption() {
  local file=/etc/kubernetes/pulumi-kubeadm-encryption/config.yaml
  [[ -e $file && $(grep --after-context 1 providers: "$file") == *secretbox* ]] || return 0
  grep --quiet --fixed-strings "$file" "$described/kube-apiserver.yaml" ||
    fail "its API server encrypts Secrets, and would lose the keys" "encryption was begun and taken back" \
      "set encryptionKeyVersion to $(grep --count secretbox "$file"), then run \`pulumi up\` again"
}

# Files for flags are in another folder for other content; only what ran before has seen the earlier ones.
remove_earlier_files() {
  local folder
  for folder in "$state_folder"/files/*; do
    [[ ! -d $folder || " ${FILE_PATHS[*]}" == *" ${folder#/etc/kubernetes/}/"* ]] || rm --recursive --force "$folder"
  done
}

# A start that waited for its image might be given up, with what ran before taken away until then. From a mirror that is a
# folder of this machine they were imported. kubeadm does not know of images in patches; those that want a login, which only
# the kubelet has, are left to it.
pull_images() {
  local image missing
  [[ $MIRROR != file://* ]] || return 0
  missing=$(missing_images)
  [[ -n $missing ]] || return 0
  phase "pulling images"
  ! changes_version || run_kubeadm config images pull || explain_kubeadm
  for image in $(missing_images); do
    containerd_client --timeout 10m images pull --hosts-dir /etc/containerd/certs.d "$image" >/dev/null 2>>"$log_file" || true
  done
}

missing_images() {
  local image present
  present=$(containerd_client images list --quiet)
  sed --quiet 's/^[ -]*image: //p' "$described"/*.yaml | sort --unique | grep --invert-match --line-regexp --fixed-strings --file <(echo "$present") || true
}

# The files of its static pods.
described_static_pods() {
  local path
  for path in "$described"/*.yaml; do
    echo "$manifests/${path##*/}"
  done
}

# An API server does not live through a restart of its etcd well: it ends before and starts after.
components_to_restart() {
  local component etcd=no
  for component in etcd kube-apiserver kube-controller-manager kube-scheduler; do
    [[ -e $described/$component.yaml ]] || continue
    if [[ $component == kube-apiserver && $etcd == yes ]] || ! is_as_described "$component" ||
      grep --quiet --line-regexp "$component" "$restart_mark" 2>/dev/null; then
      echo "$component"
      [[ $component != etcd ]] || etcd=yes
    fi
  done
}

# The way back from another version, or from a setting of etcd that its data does not survive. A member that is away is being
# restarted.
snapshot_first() {
  [[ -e $described/etcd.yaml && -e $manifests/etcd.yaml ]] || return 0
  if changes_version; then
    snapshot_before "v$KUBERNETES_VERSION" is_healthy etcd
  elif ! is_as_described etcd; then
    snapshot_before etcd-settings is_healthy etcd
  fi
}
