#!/usr/bin/env bash
# Provides one lock per worker pool and one for the control planes, to coordinate drains, removals and joins.
: "${POOL:?}"

# others_of_pool NAMES [PLACES]: reads node names from stdin, and prints those in $POOL, except $NODE.
# A node's default name gives its pool: worker-1 is in the pool "worker".
# NAMES: maps custom node names to default names, such as "db-a=worker-1 db-b=worker-2".
# PLACES: if given, print only the nodes with these default names.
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

# lock_if CHECK: takes the node pool's lock and runs the command CHECK.
# If CHECK fails, releases the lock, so that other nodes can finish joining or leaving.
lock_if() {
  if ! flock --nonblock 8; then
    echo "another node of the pool $POOL is joining, being drained or leaving"
    return 1
  fi
  if ! take_lease "pool-$POOL"; then
    flock --unlock 8
    return 1
  fi
  "$1" && return
  unlock_pool
  # Leave the scripts on other control planes enough time to take the Lease.
  [[ -z ${peer_name:-} ]] || sleep 2
  return 1
}

unlock_pool() {
  release_lease "pool-$POOL"
  flock --unlock 8
}
