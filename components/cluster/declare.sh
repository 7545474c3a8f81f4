#!/usr/bin/env bash
# Records the configured nodes and pool sizes in a ConfigMap, which is checked before a node is removed.
# POOLS: one "name count maxUnavailable" entry per pool.
# PLACES: the default names of all configured nodes, such as "worker-1".
# NAMES: one CUSTOM_NAME=DEFAULT_NAME entry per node with a custom name, such as "db-a=worker-1".
# NETWORKING: the configured subnets and DNS domain. The script fails if the running cluster has different ones.
: "${POOLS[@]:?}" "${PLACES[@]:?}" "${NETWORKING[@]-}" "${NAMES[@]-}"

main() {
  local recorded
  one_at_a_time
  wait_for_api
  refuse_other_networks
  phase "recording the desired node counts in the cluster"
  recorded=$(kubectl --namespace kube-system get configmap pulumi-kubeadm --ignore-not-found --output 'jsonpath={.data.names}')
  apply_objects <<RECORD
apiVersion: v1
kind: ConfigMap
metadata:
  name: pulumi-kubeadm
  namespace: kube-system
data:
$(pool_lines)
  places: "${PLACES[*]}"
  names: "$(with_earlier_names "$recorded")"
RECORD
}

# with_earlier_names OLD_ENTRIES: prints NAMES, plus the old entries of nodes that are no longer configured.
# Removing such a node still needs its entry: "db-a=worker-1" shows that db-a is in the pool "worker".
with_earlier_names() {
  local entry entries=("${NAMES[@]}")
  for entry in $1; do
    [[ " ${NAMES[*]%=*} ${PLACES[*]} " == *" ${entry%=*} "* ]] || entries+=("$entry")
  done
  echo "${entries[*]}"
}

# Fails if the configured subnets or DNS domain differ from the running cluster's. The preview normally catches this,
# but it cannot if the `pulumi up` that created the cluster did not finish.
refuse_other_networks() {
  local made line field before
  made=$(kubectl --namespace kube-system get configmap kubeadm-config --output 'jsonpath={.data.ClusterConfiguration}') ||
    fail "could not read the ConfigMap kubeadm-config" "the API server does not answer" "see the API server's log"
  for line in "${NETWORKING[@]}"; do
    field=${line%%: *}
    before=$(sed --quiet "s/^  $field: //p" <<<"$made")
    [[ $before == "${line#*: }" ]] ||
      fail "$field: $before cannot become ${line#*: }" "an earlier, unfinished \`pulumi up\` created the cluster with the old value" \
        "restore the old value; changing it needs a new cluster, and \`pulumi destroy\` deletes this cluster with its workloads, its etcd data and the snapshots on its machines"
  done
}

pool_lines() {
  local name nodes unavailable
  while read -r name nodes unavailable; do
    if [[ $name == control-plane ]]; then
      echo "  controlPlaneNodes: \"$nodes\""
    fi
    echo "  nodes-$name: \"$nodes\""
    echo "  maxUnavailable-$name: \"$unavailable\""
  done < <(printf '%s\n' "${POOLS[@]}")
}

main "$@" </dev/null
