#!/usr/bin/env bash
# Adds this machine to etcd as a learner (a non-voting member), after removing any stale member at its address.
# With the argument `delete`, removes this machine from etcd instead, once the other members can keep the quorum.
: "${ADDRESS:?}" "${IDENTITY:?}"

main() {
  one_at_a_time
  if [[ ${1:-} == delete ]]; then
    remove_own_member
    return
  fi
  wait_for 120 "etcd to answer" etcdctl member list ||
    fail "etcd does not answer: $LAST_SEEN" "etcd has no quorum" "repair the failed etcd members first"
  if is_this_machine; then
    phase "already an etcd member"
    return
  fi
  remove_member "https://$ADDRESS:2380" || fail_for_quorum
  phase "adding the machine to etcd as a learner"
  wait_for 120 "etcd to accept a new learner" add_learner ||
    fail "etcd rejects the new member: $LAST_SEEN" "another member is missing or not healthy" "repair the other members first"
}

is_this_machine() {
  [[ $(etcdctl get "pulumi-kubeadm/machines/$NODE" --print-value-only) == "$IDENTITY" && -n $(member_id "https://$ADDRESS:2380") ]]
}

add_learner() {
  local id
  id=$(member_id "https://$ADDRESS:2380") || return 1
  [[ -n $id ]] || etcdctl member add "$NODE" --learner --peer-urls "https://$ADDRESS:2380"
}

remove_own_member() {
  phase "waiting until etcd has a quorum without this member"
  wait_for 900 "etcd to have a quorum without $NODE" lock_if_quorum_survives || fail_for_quorum
  remove_member "https://$ADDRESS:2380" alive || fail_for_quorum
  release_lock
}

fail_for_quorum() {
  fail "etcd would lose its quorum: $LAST_SEEN" "another member is missing or not healthy" "repair the other members first"
}

main "$@" </dev/null
