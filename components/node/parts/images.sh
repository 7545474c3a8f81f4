#!/usr/bin/env bash
# Imports container images from tar files when the download mirror (MIRROR) is a folder on the node.
: "${MIRROR?}"

# import_images IMAGE...: imports the missing images into containerd, under the names that kubeadm expects.
import_images() {
  local image archive present
  [[ $MIRROR == file://* ]] || return 0
  present=$(containerd_client images list --quiet)
  for image in "$@"; do
    ! grep --quiet --line-regexp --fixed-strings "$image" <<<"$present" || continue
    phase "importing $image"
    archive=${MIRROR#file://}/images/$image.tar
    [[ -e $archive ]] || fail "the mirror has no image $image" "the mirror is for another Kubernetes version" "add the image to the mirror"
    containerd_client images import "$archive" >/dev/null ||
      fail "$image could not be imported" "probably the disk is full; see the error above" "fix the reported error"
  done
}
