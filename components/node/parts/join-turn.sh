#!/usr/bin/env bash
# Makes control planes with stacked etcd join one at a time.

turn_limit_seconds=900

# Waits until no other control plane is joining, because etcd accepts only one new member at a time.
# Relying on kubeadm's retries is unsafe: etcd can apply a rejected "member add" later, when it replays its log.
wait_for_turn() {
  phase "waiting until no other control plane is joining"
  open_pool_lock
  wait_for "$turn_limit_seconds" "other control planes to finish joining" try_lock_for_join ||
    fail "another control plane is still joining: $LAST_SEEN" "that join failed, or that machine no longer exists" \
      "run \`pulumi up\` again; if the machine no longer exists, remove it from the configuration or replace it"
}

# Takes the lock if no other control plane is joining. Otherwise pauses, to limit the load from retries, and returns 1.
try_lock_for_join() {
  lock_if no_other_join_is_running && return
  sleep 1
  return 1
}

# Succeeds if no other control plane is joining and etcd is healthy enough to accept a new member. A control plane
# counts as joining if it has a bootstrap token but is not yet a voting etcd member. The health check covers all voting
# members except this node, which may still be listed after an interrupted join.
no_other_join_is_running() {
  local tokens members names name
  tokens=$(bootstrap_tokens) || return 1
  members=$(etcdctl member list) || return 1
  names=$(kubectl --namespace kube-system get configmap pulumi-kubeadm --output 'jsonpath={.data.names}') || return 1
  while read -r name; do
    if ! grep --quiet "started, $name, .*, false$" <<<"$members"; then
      echo "$name is still joining"
      return 1
    fi
  done < <(cut -f1 <<<"$tokens" | others_of_pool "$names")
  are_healthy "$(awk -F', ' -v own="https://$ADDRESS:2380" '$4 != own && $6 == "false" {print $5}' <<<"$members" | paste -sd,)"
}

# Prints the description and Secret name of each bootstrap token. admit.sh sets the description to the node's name.
bootstrap_tokens() {
  kubectl --namespace kube-system get secrets --field-selector type=bootstrap.kubernetes.io/token \
    --output 'go-template={{range .items}}{{with .data.description}}{{base64decode .}}{{end}}{{"\t"}}{{.metadata.name}}{{"\n"}}{{end}}'
}
