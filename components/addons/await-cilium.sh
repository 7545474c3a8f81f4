#!/usr/bin/env bash
# Waits until every node has a ready agent of Cilium's last release, for as long as the rollout goes on.

node_limit_seconds=600

main() {
  local state=""
  wait_for_api
  phase "waiting for its agent on each node"
  # With the strategy OnDelete, the user restarts the agents.
  until [[ $state == *"successfully rolled out"* || $state == *"only available for RollingUpdate"* ]]; do
    wait_for "$node_limit_seconds" "the next agent of Cilium" differs_from "$state" || explain
    state=$LAST_SEEN
  done
}

differs_from() {
  local state
  state=$(kubectl --namespace kube-system rollout status daemonset/cilium --watch=false 2>&1) || true
  echo "$state"
  [[ $state != "$1" ]]
}

explain() {
  local broken
  broken=$(pods_of cilium | sed '/^True /d; s/^[^ ]* //' | cut -c1-300 | paste -sd';') || true
  fail "no further agent is ready after $node_limit_seconds s: $LAST_SEEN" "${broken:-Kubernetes starts no agent}" \
    "see \`npm run kubectl -- logs --namespace kube-system --selector k8s-app=cilium --prefix\`; repair the node or take the edit back, then run \`pulumi up\` again"
}

main "$@" </dev/null
