#!/usr/bin/env bash
# Starts the etcd learner that etcd-admit.sh added for this machine, and promotes it to a voter.
: "${ADDRESS:?}" "${IDENTITY:?}"
: "${member_record:?}" "${version_record:?}"

readonly data_folder=/var/lib/etcd

main() {
  local id
  one_at_a_time
  wait_for 60 "etcd's member list" member_id "https://$ADDRESS:2380" ||
    fail "etcd does not answer: $LAST_SEEN" "etcd has no quorum" "repair the failed etcd members first"
  id=$(member_id "https://$ADDRESS:2380")
  [[ -n $id ]] || fail "etcd has no member at $ADDRESS" "the member was removed outside Pulumi" \
    "replace this machine: add its name to the \"replace\" list"
  if [[ $(cat "$member_record" 2>/dev/null) != "$id" ]]; then
    clear_data
    record_member "$id"
  fi
  phase "starting the etcd member"
  update_initial_cluster
  systemctl --no-block start etcd
  wait_for 180 "etcd to start" has_started ||
    fail_with_journal "etcd does not start: $LAST_SEEN" "see etcd's log below" "fix the reported error, then run \`pulumi up\` again"
  wait_for 300 "etcd to promote the learner to a voter" is_voter "$id" ||
    fail_with_journal "the learner was not promoted to a voter: $LAST_SEEN" "the learner has not caught up with the leader" "check the network between the members, and this machine's disk"
  etcdctl put "pulumi-kubeadm/machines/$NODE" "$IDENTITY" >/dev/null
}

# Deletes the data of an earlier etcd member, because the new member would not start with it.
# Fails instead if there is no record that pulumi-kubeadm created the data.
clear_data() {
  [[ ! -e $data_folder/member || -e $member_record ]] ||
    fail "$data_folder has data, and there is no record that pulumi-kubeadm created this data" \
      "etcd was set up by hand, or $member_record was deleted; the data was left untouched" \
      "stop etcd and move $data_folder/member to a safe place, then run \`pulumi up\` again"
  systemctl stop etcd
  [[ ! -e $data_folder/member ]] || phase "deleting the data of a former member"
  rm --recursive --force "$data_folder/member" "$version_record"
}

has_started() {
  is_active && return
  update_initial_cluster
  return 1
}

# Sets etcd's initial-cluster to the current member list, so that a member without data does not bootstrap a separate
# cluster. This function is called repeatedly, because the list can change while etcd starts.
update_initial_cluster() {
  local list members
  [[ ! -e $data_folder/member/wal ]] || return 0
  list=$(etcdctl member list) || return 0
  mapfile -t members < <(awk -F', ' -v own="https://$ADDRESS:2380" -v name="$NODE" \
    '{print ($4 == own ? name : $3 == "" ? $1 : $3) "=" $4}' <<<"$list")
  write_first_start existing "${members[@]}"
}

# is_voter ID: whether the member is a voter. Tries to promote the member if it is a learner; etcd refuses the promotion
# until the learner has caught up with the leader.
is_voter() {
  etcdctl member list | grep --quiet "^$1, .*, false\$" && return
  etcdctl member promote "$1"
}

main "$@" </dev/null
