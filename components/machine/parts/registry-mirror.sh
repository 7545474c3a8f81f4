#!/usr/bin/env bash
# Identifies the containerd registry mirror files that pulumi-kubeadm wrote, by a marker in their first line.

readonly mirror_mark="# Written by pulumi-kubeadm."

is_our_mirror() {
  [[ -e $1 && $(head --lines 1 "$1") == "$mirror_mark" ]]
}

# remove_mirrors_but REGISTRY...: deletes the hosts.toml files that pulumi-kubeadm wrote, except for the listed
# registries. The user's own files are kept.
remove_mirrors_but() {
  local file folder
  for file in /etc/containerd/certs.d/*/hosts.toml; do
    folder=${file%/*}
    if is_our_mirror "$file" && [[ " $* " != *" ${folder##*/} "* ]]; then
      rm "$file"
      rmdir --ignore-fail-on-non-empty "$folder"
    fi
  done
}
