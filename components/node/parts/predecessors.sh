#!/usr/bin/env bash
# Cleans up after the old machines that this control plane replaces, so that it can join etcd.

# Revokes the join tokens of the old machines that this control plane replaces. Also removes an old machine's etcd
# member if it is unhealthy, because etcd rejects new members while a member is down. Healthy old members are removed
# after the join.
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
  flock --unlock 8
}

# Removes all etcd learners, because an existing learner would keep this node from joining etcd. No other join is
# running at this point, so any learner is left over from an abandoned join.
clear_learners() {
  local members peer
  has_name_suffix || return 0
  members=$(etcdctl member list)
  while read -r peer; do
    remove_member "$peer"
  done < <(awk -F', ' '$6 == "true" {print $4}' <<<"$members")
}
