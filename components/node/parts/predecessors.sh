#!/usr/bin/env bash
# Provides helpers that let a replacement control plane join etcd.

# Cleans up after earlier machines that had this control plane's configured name, such as control-plane-1.
# Revokes their join tokens, and removes their etcd members if those are down.
clear_predecessors() {
  local tokens members name secret peer client
  has_name_suffix || return 0
  tokens=$(bootstrap_tokens)
  while IFS=$'\t' read -r name secret; do
    ! is_predecessor "$name" || kubectl --namespace kube-system delete secret "$secret" --ignore-not-found >/dev/null
  done <<<"$tokens"
  members=$(etcdctl member list)
  while read -r name peer client; do
    is_predecessor "$name" || continue
    # Remove the old machine's etcd member now if it is down, because etcd would otherwise reject the new member.
    wait_for 30 "the etcd member of $name to be healthy" etcdctl endpoint health --endpoints "$client" ||
      clear_predecessor "$name" "$peer"
  done < <(awk -F', ' '$2 == "started" && $6 == "false" {print $3, $4, $5}' <<<"$members")
}

is_predecessor() {
  [[ $1 != "$NODE" ]] && is_in_same_place "$1"
}

# clear_predecessor NAME PEER_URL: deletes the Node and the etcd member of a control plane that is being replaced.
clear_predecessor() {
  local ADDRESS=${2#https://}
  ADDRESS=${ADDRESS%:*}
  phase "removing the replaced node $1, whose etcd member is down"
  open_pool_lock
  wait_for_quorum "$1"
  kubectl delete node "$1" --ignore-not-found >/dev/null
  delete_mirror_pods "$1"
  remove_member "$2" ||
    fail "could not remove the etcd member of $1: $LAST_SEEN" "another member is missing or not healthy" "repair the other members first"
  unlock_pool
}

# Removes etcd learners left by abandoned joins, because they would block this node's join.
# Call this only after waiting for other joins to finish. Runs only on AWS, where Node names have a suffix.
clear_learners() {
  local members peer
  has_name_suffix || return 0
  members=$(etcdctl member list)
  while read -r peer; do
    remove_member "$peer"
  done < <(awk -F', ' '$6 == "true" {print $4}' <<<"$members")
}
