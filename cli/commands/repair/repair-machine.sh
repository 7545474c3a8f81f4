#!/usr/bin/env bash
# Repairs one problem on a machine, in cases where rerunning the setup scripts would not fix it.
: "${DO:?}" "${TARGET?}"

main() {
  one_at_a_time
  phase "repairing: $DO $TARGET"
  case $DO in
    start) start_unit ;;
    forget) rm --force "/usr/local/lib/pulumi-kubeadm/$TARGET" ;;
    register) register_node ;;
    grant-admin) grant_admin ;;
    compact) compact_etcd ;;
    defragment) defragment_etcd ;;
    disarm) local_etcdctl alarm disarm ;;
  esac
}

# Starts a systemd unit without waiting for it, because etcd does not finish starting until it has a quorum.
start_unit() {
  systemctl unmask --quiet "$TARGET"
  systemctl reset-failed "$TARGET" 2>/dev/null || true
  systemctl enable --quiet "$TARGET"
  systemctl start --no-block "$TARGET"
}

# Re-registers a deleted Node. First waits for its old pods to be garbage-collected, which takes about a minute. Then
# removes flannel's bridge: the new Node gets a different podCIDR, and pods cannot start while the bridge still has the
# old subnet.
register_node() {
  ! as_kubelet get node "$NODE" >/dev/null 2>&1 || return 0
  wait_for 180 "the pods of the deleted Node to be removed" has_no_pods ||
    fail "the deleted Node still has pods: $LAST_SEEN" "kube-controller-manager is down, or the pods have finalizers" \
      "delete these pods, then run this command again"
  if [[ -d /run/flannel ]]; then
    rm --force /run/flannel/subnet.env
    [[ ! -e /sys/class/net/cni0 ]] || ip link delete cni0
  fi
  systemctl restart kubelet
  wait_for 120 "the kubelet to register its Node" as_kubelet get node "$NODE" ||
    fail "the kubelet did not register its Node: $LAST_SEEN" "$(journal_tail kubelet)" "see journalctl -u kubelet"
}

has_no_pods() {
  local pods
  pods=$(as_kubelet get pods --all-namespaces --field-selector "spec.nodeName=$NODE" --output name) || return 1
  [[ -z $pods ]] || ! echo "$pods"
}

as_kubelet() {
  direct_kubectl --kubeconfig /etc/kubernetes/kubelet.conf "$@"
}

direct_kubectl() {
  KUBECACHEDIR=/var/lib/pulumi-kubeadm/kubectl NO_PROXY="*" no_proxy="*" kubectl --request-timeout 10s "$@"
}

# Recreates the ClusterRoleBinding kubeadm:cluster-admins. Authenticates with a client certificate for the group
# system:masters, which bypasses RBAC. The certificate expires after five minutes and is never written to disk.
grant_admin() {
  local config
  config=$(kubeadm kubeconfig user --client-name pulumi-kubeadm-repair --org system:masters --validity-period 5m \
    --config <(local_configuration))
  direct_kubectl --kubeconfig <(echo "$config") create clusterrolebinding kubeadm:cluster-admins \
    --clusterrole cluster-admin --group kubeadm:cluster-admins --dry-run=client --output yaml |
    direct_kubectl --kubeconfig <(echo "$config") auth reconcile --filename -
}

local_configuration() {
  cat <<CONFIG
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
localAPIEndpoint:
  advertiseAddress: $(sed --quiet 's/^ *- --advertise-address=//p' /etc/kubernetes/manifests/kube-apiserver.yaml)
CONFIG
}

# Compacts etcd, which discards old revisions but keeps current values. The API server does this every five minutes.
compact_etcd() {
  local revision errors
  revision=$(local_etcdctl endpoint status --write-out fields | sed --quiet 's/^"Revision" : //p')
  errors=$(local_etcdctl compact --physical "$revision" 2>&1) || [[ $errors == *"has been compacted"* ]] ||
    fail "etcd could not be compacted: $errors" "etcd has no quorum, or its disk is full" "see etcd's log"
}

# etcd before 3.6.18 and 3.7.5 does not sync the rename of the new database, so a crash could bring back the old one.
defragment_etcd() {
  local_etcdctl defrag
  sync /var/lib/etcd/member/snap
}

local_etcdctl() {
  local client=/etc/etcd/pki/server
  [[ -e $client.crt ]] || client=/etc/kubernetes/pki/etcd/healthcheck-client
  NO_PROXY="*" no_proxy="*" etcdctl --endpoints https://127.0.0.1:2379 --cacert "${client%/*}/ca.crt" \
    --cert "$client.crt" --key "$client.key" --command-timeout 10m "$@"
}

main "$@" </dev/null
