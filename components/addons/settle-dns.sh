#!/usr/bin/env bash
# Adds a CoreDNS DaemonSet alongside kubeadm's CoreDNS Deployment, so that each node has a local DNS server.
# Then waits until CoreDNS and each changed addon have a ready pod. Unschedulable pods cause only a warning.
: "${NODE_DNS?}"

dns_limit_seconds=300

main() {
  one_at_a_time
  wait_for_api
  reconcile_node_dns
  phase "waiting for CoreDNS to be ready"
  wait_for "$dns_limit_seconds" "a pod of CoreDNS to be ready" dns_is_ready || explain_dns
  wait_for_changed_addons
}

# Applies the DaemonSet node-dns, which runs an extra CoreDNS pod on every node. Its pod template is copied from
# kubeadm's CoreDNS Deployment and patched with $NODE_DNS. If the user has deleted that Deployment, the DaemonSet is
# deleted too.
reconcile_node_dns() {
  local deployment manifest budget=""
  deployment=$(kubectl --namespace kube-system get deployment coredns --ignore-not-found --output 'jsonpath={.spec.replicas} {.spec.template}')
  [[ -z $NODE_DNS ]] || budget=$(budget_blocking_daemon_sets)
  if [[ -z $NODE_DNS || -z $deployment || $deployment == "0 "* || -n $budget ]]; then
    [[ -z $budget ]] || echo "$NODE: skipping the node-dns DaemonSet (one CoreDNS pod per node), because its pods would make the PodDisruptionBudget $budget block all evictions; Kubernetes supports only an integer minAvailable for DaemonSet pods, so set that in the budget"
    kubectl --namespace kube-system delete daemonset node-dns --ignore-not-found >/dev/null
    return
  fi
  phase "deploying CoreDNS to each node"
  manifest=$(kubectl patch --local --filename - --patch "$NODE_DNS" --output json <<<"$(daemon_set "${deployment#* }")")
  apply_addon node-dns "$manifest"
  prefer_own_node
}

daemon_set() {
  echo "{\"apiVersion\": \"apps/v1\", \"kind\": \"DaemonSet\", \"metadata\": {\"name\": \"node-dns\", \"namespace\": \"kube-system\"}, \"spec\": {\"template\": $1}}"
}

# Makes the kube-dns Service prefer the CoreDNS pod on the client's node; other pods are used if that one is not ready.
# This is repeated on each run, because kubeadm drops trafficDistribution whenever it applies its addons.
prefer_own_node() {
  local service
  service=$(kubectl --namespace kube-system get service kube-dns --ignore-not-found --output name)
  [[ -z $service ]] || kubectl --namespace kube-system patch "$service" --patch '{"spec": {"trafficDistribution": "PreferSameNode"}}' >/dev/null
}

# Prints the first CoreDNS PodDisruptionBudget that uses maxUnavailable or a percentage. Such a budget needs the
# expected number of pods, which Kubernetes cannot compute for a DaemonSet, so it would block all evictions.
budget_blocking_daemon_sets() {
  kubectl --namespace kube-system get poddisruptionbudgets \
    --output 'jsonpath={range .items[*]}{.metadata.name} {.spec.selector} {.spec.maxUnavailable} {.spec.minAvailable}{"\n"}{end}' |
    awk '/kube-dns/ && !/ [0-9]+$/ && !found {print $1; found = 1}'
}

dns_is_ready() {
  local pods
  has_ready_node || return 0
  pods=$(pods_of kube-dns) || return 1
  [[ -z $pods || $'\n'$pods == *$'\nTrue '* ]] || ! echo "$pods"
}

# Reports why no CoreDNS pod is ready. The report includes unready kube-proxy and flannel pods, because CoreDNS cannot
# reach the API server without them.
explain_dns() {
  local seen=$LAST_SEEN broken
  # If no CoreDNS pod can be scheduled, warn instead of failing. Each line of $seen contains "POD on NODE: MESSAGE".
  # An unschedulable pod has an empty NODE and a MESSAGE such as "0/3 nodes are available".
  if [[ $seen == *" on : "[0-9]* && $seen != *" on "[a-z0-9]* ]]; then
    echo "$NODE: DNS is unavailable, because the CoreDNS pods cannot be scheduled: ${seen%%$'\n'*}"
    return
  fi
  broken=$(pods_of "kube-proxy, flannel" | sed --quiet 's/^False //p' | cut -c1-300 | paste -sd';') || true
  [[ $seen == *" on "[a-z0-9]* ]] || broken="no scheduler has processed the CoreDNS pods"
  fail "no pod of CoreDNS is ready after $dns_limit_seconds s: $(cut -c1-300 <<<"$seen" | paste -sd';')" \
    "${broken:-CoreDNS itself does not start, or does not reach the API server}" \
    "see \`npm run status\` and \`npm run kubectl -- logs --namespace kube-system --selector k8s-app=kube-dns\`, then run \`pulumi up\` again"
}

main "$@" </dev/null
