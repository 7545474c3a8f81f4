#!/usr/bin/env bash
# Defines the cache folder, which all checkouts share, and a lock for it. Other scripts source this file.

CACHE=${PULUMI_KUBEADM_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/pulumi-kubeadm}
export PULUMI_KUBEADM_CACHE=$CACHE

# Lets one script at a time fill the cache. The lock is released when the script exits.
lock_cache() {
  mkdir -p "$CACHE"
  exec 9>"$CACHE/lock"
  if ! flock --nonblock 9; then
    say "another run is filling $CACHE; waiting for that run to finish"
    flock 9
  fi
}
