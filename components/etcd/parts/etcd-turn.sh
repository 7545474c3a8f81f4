#!/usr/bin/env bash
# A lock, stored as a key in external etcd, that lets only one member at a time restart or leave.
: "${ADDRESS:?}"

# The etcd key that holds the desired number of members.
readonly size_key=pulumi-kubeadm/size
# The etcd key that names the only member currently allowed to restart or leave.
readonly turn_key=pulumi-kubeadm/turn
# The lock expires after this time, in case its holder is killed. This is long enough to restart etcd and roll back.
readonly turn_seconds=420

# Takes the lock that allows an etcd member to restart or leave, but only if etcd keeps its quorum without this member.
lock_if_quorum_survives() {
  local declared
  declared=$(etcdctl get "$size_key" --print-value-only) || return 1
  if [[ -z $declared ]]; then
    echo "the desired number of members is not recorded in etcd"
    return 1
  fi
  quorum_survives_removal "$declared" && take_lock || return 1
  quorum_survives_removal "$declared" && return
  release_lock
  return 1
}

take_lock() {
  local holder lease answer
  holder=$(etcdctl get "$turn_key" --print-value-only) || return 1
  if [[ $holder == "$NODE" ]]; then
    release_lock
  elif [[ -n $holder ]]; then
    echo "$holder holds the lock for restarts and removals"
    return 1
  fi
  lease=$(etcdctl lease grant "$turn_seconds" | awk '{print $2}') || return 1
  answer=$(etcdctl txn <<<"create(\"$turn_key\") = \"0\""$'\n\n'"put $turn_key $NODE --lease=$lease") || return 1
  [[ $answer == SUCCESS* ]] && return
  echo "another member has just taken the lock for restarts and removals"
  etcdctl lease revoke "$lease"
  return 1
}

release_lock() {
  etcdctl del "$turn_key" >/dev/null
}
