#!/usr/bin/env bash
# Provides a lock for each node pool, so that the pool's nodes start to join, drain or leave one at a time.
: "${POOL:?}"

# others_of_pool NAMES [PLACES]: reads node names from stdin, and prints those in $POOL except $NODE.
# A node's default name shows its pool: worker-1 is in the pool "worker".
# NAMES maps custom node names to default names, as in "db-a=worker-1".
# PLACES, if given, limits the output to the nodes with these default names, as in "worker-1 worker-2".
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

# lock_if CHECK: takes the node pool's lock, and keeps it only if the command CHECK succeeds. Otherwise releases it to
# avoid a deadlock: CHECK may be waiting for another node that needs the lock.
lock_if() {
  if ! flock --nonblock 8; then
    echo "another node of the pool $POOL is joining, being drained or leaving"
    return 1
  fi
  "$1" && return
  flock --unlock 8
  return 1
}
