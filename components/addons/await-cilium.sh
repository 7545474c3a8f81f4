#!/usr/bin/env bash
# Waits until every node runs a ready, up-to-date Cilium agent. Fails only if the rollout stops making progress.

node_limit_seconds=600

main() {
  local state=""
  wait_for_api
  phase "waiting for the Cilium agent on each node"
  # kubectl prints "only available for RollingUpdate" if the update strategy is OnDelete. In that case stop waiting,
  # because the user restarts the agents.
  until [[ $state == *"successfully rolled out"* || $state == *"only available for RollingUpdate"* ]]; do
    wait_for "$node_limit_seconds" "the next Cilium agent to be ready" rollout_status_differs "$state" || explain_stalled_rollout
    state=$LAST_SEEN
  done
}

rollout_status_differs() {
  local state
  state=$(kubectl --namespace kube-system rollout status daemonset/cilium --watch=false 2>&1) || true
  echo "$state"
  [[ $state != "$1" ]]
}

explain_stalled_rollout() {
  local broken
  broken=$(pods_of cilium | sed '/^True /d; s/^[^ ]* //' | cut -c1-300 | paste -sd';') || true
  fail "the Cilium rollout made no progress for $node_limit_seconds s: $LAST_SEEN" "${broken:-no agent pod was created}" \
    "see \`npm run kubectl -- logs --namespace kube-system --selector k8s-app=cilium --prefix\`; repair the node or revert the change, then run \`pulumi up\` again"
}

main "$@" </dev/null
