#!/usr/bin/env bash
# Records the desired size of each node pool in a ConfigMap, which is checked before a node is removed.
# POOLS: one "name count maxUnavailable" entry per pool.
# PLACES: the default names of all configured nodes, such as worker-1.
# NETWORKING: the immutable network fields of kubeadm's ClusterConfiguration.
# NAMES: each custom node name with its default name, such as "db-a=worker-1".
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

# with_earlier_names OLD_ENTRIES: prints the configured custom node names, as entries such as "db-a=worker-1".
# Also keeps the OLD_ENTRIES of nodes that are no longer configured: the script that removes such a node needs its
# default name to find its pool.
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
