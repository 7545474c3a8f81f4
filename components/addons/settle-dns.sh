#!/usr/bin/env bash
# Gives each node a CoreDNS of its own, then waits until a pod of the cluster's DNS is ready, unless no node could take one.
: "${NODE_DNS?}"

dns_limit_seconds=300

main() {
  one_at_a_time
  wait_for_api
  settle_node_dns
  phase "waiting until its DNS answers"
  wait_for "$dns_limit_seconds" "a pod of CoreDNS to be ready" dns_is_ready || explain_dns
}

# Its pods are those of kubeadm's Deployment, which has the image of the version and the user's patches, with what differs on
# each node in $NODE_DNS. Where the user has taken CoreDNS out, it stays out.
settle_node_dns() {
  local deployment budget=""
  deployment=$(kubectl --namespace kube-system get deployment coredns --ignore-not-found --output 'jsonpath={.spec.replicas} {.spec.template}')
  [[ -z $NODE_DNS ]] || budget=$(budget_without_daemon_sets)
  if [[ -z $NODE_DNS || -z $deployment || $deployment == "0 "* || -n $budget ]]; then
    [[ -z $budget ]] || echo "$NODE: has no CoreDNS on each node, since its PodDisruptionBudget $budget would then allow no eviction; give that a number as minAvailable"
    kubectl --namespace kube-system delete daemonset node-dns --ignore-not-found >/dev/null
    return
  fi
  phase "bringing its DNS to each node"
  kubectl patch --local --filename - --patch "$NODE_DNS" --output json <<<"$(daemon_set "${deployment#* }")" | apply_objects --force-conflicts
  prefer_own_node
}

daemon_set() {
  echo "{\"apiVersion\": \"apps/v1\", \"kind\": \"DaemonSet\", \"metadata\": {\"name\": \"node-dns\", \"namespace\": \"kube-system\"}, \"spec\": {\"template\": $1}}"
}

# kubeadm writes the Service without it whenever it brings its addons. A node without a ready pod asks all others.
prefer_own_node() {
  local service
  service=$(kubectl --namespace kube-system get service kube-dns --ignore-not-found --output name)
  [[ -z $service ]] || kubectl --namespace kube-system patch "$service" --patch '{"spec": {"trafficDistribution": "PreferSameNode"}}' >/dev/null
}

# The first budget of CoreDNS for which Kubernetes has to know how many pods there should be. Of a DaemonSet it does not, and then
# allows no eviction at all.
budget_without_daemon_sets() {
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

# It needs the API server's Service, and so kube-proxy and the pod network on its node.
explain_dns() {
  local seen=$LAST_SEEN broken
  # Where the scheduler has said nothing of them, it is the one that is missing.
  if [[ $seen == *" on : "[0-9]* && $seen != *" on "[a-z0-9]* ]]; then
    echo "$NODE: has no DNS, since no node takes its pods: ${seen%%$'\n'*}"
    return
  fi
  broken=$(pods_of "kube-proxy, flannel" | sed --quiet 's/^False //p' | cut -c1-300 | paste -sd';') || true
  [[ $seen == *" on "[a-z0-9]* ]] || broken="no scheduler has looked at its pods"
  fail "no pod of CoreDNS is ready after $dns_limit_seconds s: $(cut -c1-300 <<<"$seen" | paste -sd';')" \
    "${broken:-CoreDNS itself does not start, or does not reach the API server}" \
    "see \`npm run status\` and \`npm run kubectl -- logs --namespace kube-system --selector k8s-app=kube-dns\`, then run \`pulumi up\` again"
}

main "$@" </dev/null
