#!/usr/bin/env bash
# Checks that the other control planes are healthy enough for this one to restart.
: "${ADDRESS:?}"

quorum_limit_seconds=900

# wait_for_other_control_planes COMPONENT...: waits until the other control planes can serve while this one restarts.
# The arguments name the static pods that are about to restart, such as etcd.
wait_for_other_control_planes() {
  wait_for 300 "the other control planes to be healthy" may_stop_api_server ||
    fail "another control plane is not healthy: $LAST_SEEN" "restarting this control plane would put the quorum of etcd at risk" \
      "repair or replace that machine, then run \`pulumi up\` again"
  [[ " $* " != *" etcd "* ]] || wait_for_quorum
}

# True if the other control planes are healthy, or if the local API server is already down. Without the second case, two
# broken control planes would wait for each other.
may_stop_api_server() {
  local pid
  others_are_healthy && return
  pid=$(container_pid kube-apiserver) && [[ -z $pid ]]
}

# Waits until etcd would keep its quorum during a restart of the local member.
wait_for_quorum() {
  local seen
  # If the local member stays unhealthy for 30 s, allow the restart: stopping it cannot cost etcd its quorum.
  wait_for 30 "the local etcd member to be healthy" is_healthy etcd || return 0
  seen=$(quorum_survives_restart 2>&1) && return
  [[ $seen != *NOSPACE* ]] || explain_full_etcd
  phase "waiting until etcd has a quorum without this member"
  wait_for "$quorum_limit_seconds" "etcd to have a quorum without $NODE" quorum_survives_restart ||
    fail "etcd would lose its quorum: $LAST_SEEN" "another member is missing or not healthy" \
      "repair or replace that machine, then run \`pulumi up\` again"
}

# Whether etcd keeps its quorum while the local member restarts. All configured members must be voting, and the others
# must be healthy.
quorum_survives_restart() {
  local declared voters others
  others_are_healthy || return 1
  declared=$(declared_members) || return 1
  voters=$(etcdctl_at https://127.0.0.1:2379 member list | awk -F', ' '$6 == "false" {print $3, $4, $5}') || return 1
  # Count the voting members too, because health checks miss a member that was removed for replacement.
  if (($(wc -l <<<"$voters") < declared)); then
    echo "$(wc -l <<<"$voters") of $declared configured members can vote: $(cut -d' ' -f1 <<<"$voters" | paste -sd' ')"
    return 1
  fi
  if grep --quiet ' $' <<<"$voters"; then
    echo "an etcd member has not started"
    return 1
  fi
  others=$(awk -v own="https://$ADDRESS:2380" '$2 != own {print $3}' <<<"$voters" | paste -sd,)
  [[ -z $others ]] || etcdctl_at "$others" endpoint health
}

# Prints the configured number of etcd members.
# If the API is down, prints 1, so that the member count does not block a restart that may repair the API.
declared_members() {
  local declared
  if ! declared=$(kubectl --namespace kube-system get configmap pulumi-kubeadm --output jsonpath='{.data.controlPlaneNodes}'); then
    ! is_healthy kube-apiserver >/dev/null 2>&1 || return 1
    declared=1
  fi
  if [[ -z $declared ]]; then
    echo "the ConfigMap pulumi-kubeadm does not record the desired number of control planes" >&2
    return 1
  fi
  echo "$declared"
}

# etcdctl_at ENDPOINTS ARGUMENT...: runs etcdctl against these endpoints, with kubeadm's health check certificate.
etcdctl_at() {
  etcdctl --endpoints "$1" --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/healthcheck-client.crt \
    --key /etc/kubernetes/pki/etcd/healthcheck-client.key --command-timeout 5s "${@:2}"
}

others_are_healthy() {
  local addresses address
  addresses=$(other_control_planes) || {
    echo "could not list the control planes"
    return 1
  }
  for address in $addresses; do
    api_server "$address" /readyz >/dev/null || {
      echo "the API server at $address is not ready"
      return 1
    }
  done
}

# Prints the addresses of the other control planes. If no API server answers, assumes a single control plane and prints
# nothing.
other_control_planes() {
  local addresses
  if ! addresses=$(kubectl get nodes --selector node-role.kubernetes.io/control-plane \
    --output jsonpath='{range .items[*]}{.status.addresses[?(@.type=="InternalIP")].address}{"\n"}{end}'); then
    ! is_healthy kube-apiserver >/dev/null 2>&1
    return
  fi
  # Keep only each node's first address, which on a dual-stack node is the IPv4 one.
  cut --delimiter ' ' --fields 1 <<<"$addresses" | grep --invert-match --line-regexp --fixed-strings "$ADDRESS" || true
}
