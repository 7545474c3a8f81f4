#!/usr/bin/env bash
# Records in the cluster how many nodes each pool is meant to have; evictions are held against it.
# A line of POOLS is the pool's name, the number of its nodes, and how many of them may be missing at a time. PLACES are the
# names of all machines that are to be nodes. NETWORKING are fields of kubeadm's ClusterConfiguration that stay.
: "${POOLS[@]:?}" "${PLACES[@]:?}" "${NETWORKING[@]-}"

main() {
  one_at_a_time
  wait_for_api
  refuse_other_networks
  phase "declaring the sizes of its pools"
  apply_objects <<RECORD
apiVersion: v1
kind: ConfigMap
metadata:
  name: pulumi-kubeadm
  namespace: kube-system
data:
$(pool_lines)
  places: "${PLACES[*]}"
RECORD
}

# A preview refuses them too, but knows nothing of a cluster whose first update has not ended.
refuse_other_networks() {
  local made line field before
  made=$(kubectl --namespace kube-system get configmap kubeadm-config --output 'jsonpath={.data.ClusterConfiguration}') ||
    fail "the cluster does not say how it was made" "the API server does not answer" "see its log"
  for line in "${NETWORKING[@]}"; do
    field=${line%%: *}
    before=$(sed --quiet "s/^  $field: //p" <<<"$made")
    [[ $before == "${line#*: }" ]] ||
      fail "$field: $before cannot become ${line#*: }" "the cluster was made with it, by an update that did not end" \
        "set it back, or take the cluster away with \`pulumi destroy\` and begin anew"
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
