#!/usr/bin/env bash
# Inspects and removes etcd members. The including script must define etcdctl.

# member_id PEER_URL: prints the ID of the etcd member with this peer URL, or nothing.
member_id() {
  etcdctl member list | awk -F', ' -v url="$1" '$4 == url {print $1}'
}

# remove_member PEER_URL [alive]: removes the member with this peer URL, if there is one. Retries, because etcd refuses
# removals for 5 s after a member connects.
# Pass `alive` if the member is still running. It may be the leader, so each attempt first moves leadership away.
remove_member() {
  wait_for 60 "etcd's member list" member_id "$1" || return 1
  # wait_for saved the output of member_id in $LAST_SEEN. If it contains no member ID, there is nothing to remove.
  grep --quiet --line-regexp --extended-regexp '[0-9a-f]+' <<<"$LAST_SEEN" || return 0
  phase "removing the etcd member"
  wait_for 60 "etcd to remove the member" try_remove_member "$1" "${2:-}"
}

try_remove_member() {
  local id
  id=$(member_id "$1") || return 1
  [[ -n $id ]] || return 0
  [[ $2 != alive ]] || move_leadership_away
  etcdctl member remove "$id"
}

# quorum_survives_removal DECLARED: whether etcd keeps its quorum without the member at $ADDRESS. DECLARED is the
# configured number of members.
quorum_survives_removal() {
  all_others_vote "$1" || is_down_while_majority_is_healthy
}

# Whether the etcd member at $ADDRESS is down and a majority of the other voting members is healthy. That majority keeps
# the quorum after the member is removed.
is_down_while_majority_is_healthy() {
  local others healthy
  ! are_healthy "https://$ADDRESS:2379" >/dev/null 2>&1 || return 1
  others=$(etcdctl member list | awk -F', ' -v own="https://$ADDRESS:2380" '$4 != own && $6 == "false" {print $5}') || return 1
  healthy=$(etcdctl endpoint health --endpoints "$(grep . <<<"$others" | paste -sd,)" 2>/dev/null | grep --count ' is healthy')
  ((2 * healthy > $(wc -l <<<"$others")))
}

# all_others_vote CONFIGURED_COUNT: whether the etcd member at $ADDRESS can be removed safely. This requires that:
# - no member is missing, so etcd has at least the configured number of members;
# - there are other members, and all of them are healthy voters.
# Always true if $ADDRESS is a learner or not a member, because it then has no vote.
all_others_vote() {
  local members is_learner endpoints
  members=$(etcdctl member list) || return 1
  is_learner=$(awk -F', ' -v own="https://$ADDRESS:2380" '$4 == own {print $6}' <<<"$members")
  [[ $is_learner == false ]] || return 0
  if (($(wc -l <<<"$members") < $1)); then
    echo "etcd has $(wc -l <<<"$members") members, but $1 are configured: $(awk -F', ' '{print $3}' <<<"$members" | paste -sd' ')"
    return 1
  fi
  endpoints=$(awk -F', ' -v own="https://$ADDRESS:2380" '$4 != own {print $5}' <<<"$members" | paste -sd,)
  if [[ $members != *$'\n'* ]]; then
    echo "there is no other member"
    return 1
  fi
  if [[ ,$endpoints, == *,,* ]]; then
    echo "an etcd member has not started"
    return 1
  fi
  if grep --quiet ', true$' <<<"$members"; then
    echo "an etcd member is still a learner"
    return 1
  fi
  are_healthy "$endpoints"
}

# are_healthy ENDPOINTS: whether all endpoints are healthy. Prints the unhealthy ones.
are_healthy() {
  etcdctl endpoint health --endpoints "$1" | { grep --invert-match ' is healthy' || true; }
}

# Moves leadership off the member at $ADDRESS. Removing the leader would block writes until the next election.
move_leadership_away() {
  local other
  other=$(etcdctl member list | awk -F', ' -v own="https://$ADDRESS:2380" '$4 != own {id = $1} END {print id}') || return 0
  etcdctl move-leader "$other" --endpoints "https://$ADDRESS:2379" >/dev/null 2>&1 || true
}

# members_are_at_least VERSION: whether all members run at least this version. Prints the oldest running version.
members_are_at_least() {
  local oldest
  oldest=$(etcdctl endpoint status --cluster | awk -F', ' '{print $3}' | sort --version-sort | head -n 1)
  echo "$oldest"
  [[ $(printf '%s\n' "$1" "$oldest" | sort --version-sort | head -n 1) == "$1" ]]
}
