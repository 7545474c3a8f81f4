#!/usr/bin/env bash
# Checks that each changed addon has a ready pod of its current version.
# It does not wait for the whole rollout, which takes long in a large cluster and never ends if a node is down.

# The checked-addons file lists the UID and generation of each DaemonSet and Deployment that has passed the readiness
# check.
readonly checked_addons=/var/lib/pulumi-kubeadm/checked-addons
addon_limit_seconds=180

wait_for_changed_addons() {
  local workloads version kind namespace name began=$SECONDS
  workloads=$(addon_workloads)
  while read -r version kind namespace name; do
    if [[ -z $version ]] || grep --quiet --no-messages --line-regexp --fixed-strings "$version" "$checked_addons"; then
      continue
    fi
    phase "waiting for $name to be ready"
    wait_for "$addon_limit_seconds" "a new pod of $name to be ready" addon_stays_ready "$kind" "$namespace" "$name" ||
      fail "$name is not ready after $addon_limit_seconds s: $(head -n 3 <<<"$LAST_SEEN" | paste -sd';')" \
        "probably an invalid setting, or an image that cannot be pulled" \
        "see \`kubectl --namespace $namespace describe $kind/$name\` and the logs of its pods; fix or revert the change, then run \`pulumi up\` again"
  done <<<"$workloads"
  ensure_file "$checked_addons" 0644 "$(cut -d' ' -f1 <<<"$workloads")"
}

# Prints the DaemonSets and Deployments applied by kubeadm or pulumi-kubeadm. kube-proxy comes first, because the others
# need it.
addon_workloads() {
  kubectl get daemonsets,deployments --all-namespaces --show-managed-fields --output \
    'jsonpath={range .items[*]}{.metadata.uid}/{.metadata.generation} {.kind} {.metadata.namespace} {.metadata.name} by {.metadata.managedFields[*].manager} {"\n"}{end}' |
    awk '/ by .*kubeadm / {print ($4 != "kube-proxy"), $1, $2, $3, $4}' | sort --stable --key 1,1 | cut -d' ' -f2-
}

# Like addon_is_ready, but checks kube-proxy again after 3 s. kube-proxy may have no readiness probe, so even a crashing
# pod can briefly appear ready.
addon_stays_ready() {
  addon_is_ready "$@" || return 1
  [[ $3 == kube-proxy ]] || return 0
  sleep 3
  addon_is_ready "$@"
}

# addon_is_ready KIND NAMESPACE NAME: succeeds if the workload has an up-to-date pod that is ready.
# Also succeeds if all up-to-date pods are on NotReady nodes, where they cannot be expected to become ready. For
# example, all nodes are NotReady until a CNI is installed.
addon_is_ready() {
  local status generation observed desired updated selector manual nodes is_early=0
  status=$(kubectl --namespace "$2" get "$1" "$3" --output \
    'jsonpath={.metadata.generation}|{.status.observedGeneration}|{.status.desiredNumberScheduled}{.spec.replicas}|{.status.updatedNumberScheduled}{.status.updatedReplicas}|{.spec.selector.matchLabels}|{.spec.updateStrategy.type}{.spec.paused}') || return 1
  IFS='|' read -r generation observed desired updated selector manual <<<"$status"
  [[ $generation == "$observed" ]] || ! echo "kube-controller-manager has not processed the change" || return 1
  [[ $desired -gt 0 && $manual != OnDelete && $manual != true ]] || return 0
  # Give the rollout 20 s to create its pods before blaming NotReady nodes for missing ones.
  ((SECONDS >= began + 20)) || is_early=1
  nodes=$(kubectl get nodes --output 'jsonpath={range .items[*]} {.metadata.name}={.status.conditions[?(@.type=="Ready")].status}{end}') || return 1
  if ((updated == 0)); then
    # An old pod on a NotReady node can use up maxUnavailable and stall the rollout. Count that case as success.
    [[ $is_early == 0 && ($nodes == *=False* || $nodes == *=Unknown*) ]] || ! echo "no new pod was created"
    return
  fi
  pods_by_age "$2" "$3" "$(tr --delete '{}"' <<<"$selector" | tr : =)" | tail -n "$updated" | awk -F'|' -v nodes="$nodes" -v waiting="$is_early" '
    !index(nodes, " " $3 "=True") { next }
    $4 == "True" { ready = 1; next }
    { print $2, "on", $3 ":", $5; waiting = 1 }
    END { exit waiting && !ready }'
}

# pods_by_age NAMESPACE NAME SELECTOR: prints a workload's pods that are not terminating, oldest first.
pods_by_age() {
  kubectl --namespace "$1" get pods --selector "$3" --field-selector status.phase!=Failed,status.phase!=Succeeded --sort-by .metadata.creationTimestamp --output \
    'jsonpath={range .items[*]}{.metadata.deletionTimestamp}|{.metadata.name}|{.spec.nodeName}|{.status.conditions[?(@.type=="Ready")].status}|{.status.phase} {.status.containerStatuses[*].state.*.reason}{"\n"}{end}' |
    sed --quiet "/^|$2-/p"
}
