#!/usr/bin/env bash
# Drains a node, respecting PodDisruptionBudgets.

drain_limit_seconds=300

# drain_node REASON: cordons and drains the node. If the drain times out, uncordons the node and fails.
drain_node() {
  phase "draining the node"
  mark_drained "$1" || fail "$NODE could not be marked as drained" "the API server does not answer" "see the API server's log"
  wait_for "$drain_limit_seconds" "the pods of $NODE to be evicted" drain && return
  # Use a subshell, because uncordon_node overwrites the global $phase_name. The error from explain_drain must still
  # name "draining the node" as the step that failed.
  (uncordon_node) || echo "$NODE: could not be uncordoned" >&2
  explain_drain
}

# One short attempt to drain the node. Succeeds at once if the node is not Ready, because pods on a node that has gone
# down would never terminate.
drain() {
  local readiness
  readiness=$(node_readiness) || return 1
  is_ready "$readiness" || return 0
  kubectl drain "$NODE" --ignore-daemonsets --delete-emptydir-data --force --timeout 30s
}

# Prints the status of the Node's Ready condition (True, False or Unknown), or nothing if the Node does not exist.
node_readiness() {
  node_field '{.status.conditions[?(@.type=="Ready")].status}'
}

is_ready() {
  [[ -n $1 && $1 != False && $1 != Unknown ]]
}

# Fails with a report of the pods that blocked the drain and their PodDisruptionBudgets. kubectl does not name the
# budgets.
explain_drain() {
  local namespace pod seen=()
  while read -r namespace pod; do
    seen+=("pod $namespace/$pod is blocked by the PodDisruptionBudget $(budgets_of "$namespace" "$pod")")
  done < <(pods_in 's/^error when evicting pods\/"([^"]+)" -n "([^"]+)".*disruption budget.*/\2 \1/p')
  if ((${#seen[@]} > 0)); then
    fail "the drain of $NODE timed out: $(join_lines "${seen[@]}")" "the PodDisruptionBudget allows no eviction, or other pods that it covers are not ready" \
      "free capacity on other nodes, add a replica, or relax the budget"
  fi
  while read -r namespace pod; do
    seen+=("pod $namespace/$pod has not terminated")
  done < <(pods_in 's/^.*error when waiting for pod "([^"]+)" in namespace "([^"]+)".*/\2 \1/p')
  if ((${#seen[@]} > 0)); then
    fail "the drain of $NODE timed out: $(join_lines "${seen[@]}")" "the pod needs more than $drain_limit_seconds s to terminate, or a finalizer blocks its deletion" \
      "check the pod's finalizers and termination grace period"
  fi
  fail "the drain of $NODE timed out: ${LAST_SEEN:-no output}" "a pod cannot be evicted" "see kubectl's output above"
}

# pods_in EXPRESSION: prints the pods named in the output of the last `kubectl drain`, each once.
# EXPRESSION is a sed command that turns an error line into "namespace pod".
pods_in() {
  sed --quiet --regexp-extended "$1" <<<"$LAST_SEEN" | sort --unique
}

join_lines() {
  printf '%s\n' "$@" | paste -sd';' | sed 's/;/; /g'
}

# budgets_of NAMESPACE POD: prints the PodDisruptionBudgets that select the pod and allow no disruption.
budgets_of() {
  local name healthy wanted selector found=()
  while read -r name wanted healthy selector; do
    if [[ -n $(kubectl --namespace "$1" get pods --selector "${selector%,}" --field-selector "metadata.name=$2" --output name) ]]; then
      found+=("$name, which needs $wanted healthy pods and has $healthy")
    fi
  done < <(kubectl --namespace "$1" get poddisruptionbudgets --output "go-template=$(budget_template)")
  join_lines "${found[@]:-in its namespace}"
}

# Prints a Go template that lists each PodDisruptionBudget that allows no disruption: name, desired healthy pods,
# current healthy pods and selector labels.
budget_template() {
  cat <<'TEMPLATE'
{{range .items}}{{if and .spec.selector (eq (printf "%v" .status.disruptionsAllowed) "0")}}{{.metadata.name}} {{.status.desiredHealthy}} {{.status.currentHealthy}} {{range $key, $value := .spec.selector.matchLabels}}{{$key}}={{$value}},{{end}}{{"\n"}}{{end}}{{end}}
TEMPLATE
}
