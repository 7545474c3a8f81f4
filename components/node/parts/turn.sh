#!/usr/bin/env bash
# Provides one lock per node pool, which a node must take before it joins, is drained or is removed.
: "${POOL:?}"

# others_of_pool NAMES [PLACES]: reads node names from stdin, and prints those in $POOL except $NODE.
# A node's pool is read from its default name: worker-1 is in the pool "worker".
# NAMES gives the default name of each node that has a custom name, such as "db-a=worker-1 db-b=worker-2".
# PLACES is a list of default names, such as "worker-1 worker-2". If it is given, only those nodes are printed.
others_of_pool() {
  awk -v names="$1" -v places="${2-all}" -v pool="$POOL" -v node="$NODE" '
    BEGIN { count = split(names, words, /[ =]/); for (i = 1; i < count; i += 2) named[words[i]] = words[i + 1] }
    { place = $0; sub(/-[a-z][0-9a-z]*$/, "", place) }
    $0 in named { place = named[$0] }
    $0 "" != node && place ~ "^" pool "-[0-9]+$" && (places == "all" || index(" " places " ", " " place " "))'
}

open_pool_lock() {
  exec 8>"/run/pulumi-kubeadm-$POOL.lock"
}

# lock_if CHECK: takes the node pool's lock and runs the command CHECK. If CHECK fails, releases the lock, because
# another node may have to join or leave before CHECK can pass.
lock_if() {
  if ! flock --nonblock 8; then
    echo "another node of the pool $POOL is joining, being drained or leaving"
    return 1
  fi
  "$1" && return
  flock --unlock 8
  return 1
}
