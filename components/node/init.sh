#!/usr/bin/env bash
# Runs `kubeadm init` on the first control plane of a new cluster.
# If a snapshot is given and etcd is stacked, restores the snapshot first. With external etcd, etcd-init.sh has already
# restored the snapshot.
: "${HAS_ETCD:?}" "${ENDPOINT:?}" "${CA_CERTIFICATE:?}" "${IDENTITY:?}" "${CLAIM?}" "${snapshot_file:?}" "${kubectl_options[@]:?}"

# Use the local API server, because the load balancer may still route to control planes whose API server is not running.
kubectl_options+=(--server "https://$ADDRESS:6443")

main() {
  local restored=()
  one_at_a_time
  start_log init
  keep_cluster_off_proxy
  if is_member; then
    phase "already initialized"
    return
  fi
  clear_leftovers
  phase "looking for a cluster at $ENDPOINT"
  refuse_second_cluster
  place_files
  choose_kube_proxy_mode
  if [[ -n $SNAPSHOT_CHECKSUM && $HAS_ETCD == true ]]; then
    restore_etcd
    restored=(--ignore-preflight-errors=DirAvailable--var-lib-etcd)
  fi
  phase "kubeadm init"
  run_kubeadm init --skip-token-print --skip-certificate-key-print "$(preflight_flag)" "${restored[@]}" || explain_kubeadm
  # Upload the kubelet configuration again. In some versions, a full `kubeadm init` wrongly stores this machine's
  # resolvConf as the setting for all nodes.
  run_kubeadm init phase upload-config kubelet || explain_kubeadm
  if [[ -n $SNAPSHOT_CHECKSUM ]]; then
    delete_stale_nodes
  fi
  phase "annotating the Node"
  annotate_node
  record_config_checksum
  # Delete super-admin.conf: it bypasses RBAC and cannot be revoked, and admin.conf is sufficient.
  rm --force /etc/kubernetes/super-admin.conf
  mark_member
  rm --force "$snapshot_file"
}

# Fails if an API server still answers at the control plane endpoint after 15 s. The wait matters after an interrupted
# `kubeadm init`: the load balancer takes a moment to notice that the API server from that attempt has stopped.
refuse_second_cluster() {
  wait_for 15 "the API server behind the endpoint to stop answering" endpoint_is_free ||
    fail "a cluster with this CA answers at $ENDPOINT" "another control plane already serves this cluster" \
      "a cluster is initialized only once; if this Pulumi state is outdated, import the latest state"
}

endpoint_is_free() {
  ! curl --noproxy '*' --silent --max-time 3 --cacert <(echo "$CA_CERTIFICATE") --output /dev/null "https://$ENDPOINT/livez"
}

# Annotates the Node with the machine's unique ID, so that later steps can tell this Node from one left by a previous
# machine with the same name.
annotate_node() {
  wait_for 60 "the API server to annotate the Node" kubectl \
    annotate --overwrite node "$NODE" "pulumi-kubeadm/machine=$IDENTITY" ||
    fail "the Node could not be annotated: $LAST_SEEN" "the API server on this machine does not answer" "see the API server's log"
}

# Deletes the stale objects that the snapshot restored:
# - all Nodes except this one and the auto scaling nodes (the deleted Nodes register again when they rejoin);
# - the control plane pods of the deleted Nodes, which would appear to be running;
# - the leader election leases;
# - the ConfigMap pulumi-kubeadm-state, which identifies the Pulumi state that managed the cluster before the restore.
#   A new one holds the claim of this update.
delete_stale_nodes() {
  phase "deleting the stale Nodes of the restored snapshot"
  wait_for 60 "the API server to delete the stale Nodes" delete_stale_objects ||
    fail "the stale Nodes could not be deleted: $LAST_SEEN" "the API server does not answer" "see the API server's log"
}

delete_stale_objects() {
  kubectl delete nodes --selector '!pulumi-kubeadm/pool' --field-selector "metadata.name!=$NODE" &&
    kubectl --namespace kube-system delete pods --selector tier=control-plane --field-selector "spec.nodeName!=$NODE" \
      --force --grace-period 0 &&
    kubectl --namespace kube-system delete lease kube-controller-manager kube-scheduler --ignore-not-found &&
    kubectl --namespace kube-system delete configmap pulumi-kubeadm-state --ignore-not-found &&
    kubectl --namespace kube-system create configmap pulumi-kubeadm-state --from-literal "claim=$CLAIM"
}

main "$@" </dev/null
