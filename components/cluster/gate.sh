#!/usr/bin/env bash
# Checks that the cluster can be upgraded: all nodes are Ready, and etcd is healthy and new enough.
# CONTAINERD_VERSION is empty unless the key `software` sets it.
: "${CONTAINERD_VERSION?}" "${KUBERNETES_VERSION:?}" "${ETCD_MINIMUM:?}"

main() {
  one_at_a_time
  wait_for_api
  refuse_downgrade
  is_upgrade || return 0
  phase "checking that the cluster can be upgraded to Kubernetes $KUBERNETES_VERSION"
  refuse_skipped_minor
  wait_for 120 "all nodes to be Ready" all_are_ready ||
    fail "not all nodes are Ready: $LAST_SEEN" "an upgrade would make one more node unavailable" "repair, replace or remove those nodes first"
  wait_for 60 "all etcd members to be healthy" etcdctl endpoint health --cluster ||
    fail "etcd is not healthy: $(grep --invert-match ' is healthy' <<<"$LAST_SEEN" || echo "not all members have answered in time")" \
      "an upgrade restarts each etcd member in turn" "repair the member or replace its machine first"
  etcd_is_new_enough
}

# Fails if the cluster already runs a newer version, as it may after a half-finished upgrade. Retries, because Node
# objects show stale versions just after an etcd restore.
refuse_downgrade() {
  local newest
  wait_for 60 "all components to report a version no newer than Kubernetes $KUBERNETES_VERSION" nothing_is_newer && return
  newest=$(sed --quiet --regexp-extended 's/^.* runs ([0-9.]+(-rc\.[0-9]+)?), newer than .*/\1/p' <<<"$LAST_SEEN" | newest_version)
  [[ -n $newest ]] ||
    fail "could not read the running versions: $LAST_SEEN" "the API server does not answer" "see the API server's log"
  fail "$LAST_SEEN" "an upgrade to $newest has begun, and Kubernetes cannot be downgraded" \
    "set kubernetesVersion to $newest, and run \`pulumi up\` again to finish the upgrade"
}

# Whether all kubelets and API servers run KUBERNETES_VERSION or older.
# Ignores autoscaled nodes, which can still run a newer version after an older etcd snapshot is restored.
nothing_is_newer() {
  local kubelets servers
  # Autoscaled nodes are upgraded last, so skipping them cannot hide a half-finished upgrade.
  kubelets=$(kubectl get nodes --selector '!pulumi-kubeadm/pool' \
    --output jsonpath='{range .items[*]}the kubelet of {.metadata.name} {.status.nodeInfo.kubeletVersion}{"\n"}{end}') || return 1
  servers=$(kubectl --namespace kube-system get pods --selector component=kube-apiserver,tier=control-plane \
    --output jsonpath='{range .items[*]}{.status.conditions[?(@.type=="Ready")].status} the API server of {.spec.nodeName} {.spec.containers[0].image}{"\n"}{end}') || return 1
  servers=$(sed --quiet --regexp-extended 's/^True (.* )[^ ]*:(v[0-9.]+(-rc\.[0-9]+)?)[^ ]*$/\1\2/p' <<<"$servers")
  list_newer_versions <<<"$kubelets"$'\n'"$servers"
}

# Reads lines that end in a version. Prints those newer than KUBERNETES_VERSION, and fails if there are any.
list_newer_versions() {
  local line version seen=0
  while read -r line; do
    version=${line##* v}
    [[ $line == *" v"[0-9]* && $version != "$KUBERNETES_VERSION" ]] || continue
    if [[ $(printf '%s\n' "$version" "$KUBERNETES_VERSION" | newest_version) == "$version" ]]; then
      echo "${line% *} runs $version, newer than $KUBERNETES_VERSION"
      seen=1
    fi
  done
  return "$seen"
}

# Reads versions from stdin and prints the newest. Replacing "-" with "~" makes 1.37.0-rc.1 sort before 1.37.0.
newest_version() {
  tr - '~' | sort --version-sort | tail -n 1 | tr '~' -
}

# Fails if the upgrade would make a kubelet skip a minor version. The preview checks this too, but only against the
# version recorded in the stack. After an unfinished upgrade, some nodes may run an older version.
refuse_skipped_minor() {
  local oldest wanted=${KUBERNETES_VERSION#*.}
  oldest=$(kubectl get nodes --selector '!pulumi-kubeadm/pool' --output jsonpath='{range .items[*]}{.status.nodeInfo.kubeletVersion}{"\n"}{end}' |
    sed --quiet --regexp-extended 's/^v1\.([0-9]+)\..*/\1/p' | sort --numeric-sort | sed --quiet 1p)
  [[ -z $oldest ]] || ((${wanted%%.*} <= oldest + 1)) ||
    fail "a node runs Kubernetes 1.$oldest, which cannot be upgraded directly to $KUBERNETES_VERSION" "minor versions cannot be skipped" \
      "set kubernetesVersion to a release of 1.$((oldest + 1)), and run \`pulumi up\` without --target"
}

# Whether any kubelet or containerd has to change its version. This check is needed because Pulumi also reruns the
# script without an upgrade, for example when replacing the load balancer changes the SSH connection.
is_upgrade() {
  local versions
  versions=$(kubectl get nodes --output jsonpath='{range .items[*]}{.status.nodeInfo.kubeletVersion}{"\n"}{end}') || return 0
  grep --invert-match --line-regexp --fixed-strings --quiet "v$KUBERNETES_VERSION" <<<"$versions" && return
  [[ -n $CONTAINERD_VERSION ]] || return 1
  versions=$(kubectl get nodes --output jsonpath='{range .items[*]}{.status.nodeInfo.containerRuntimeVersion}{"\n"}{end}') || return 0
  grep --invert-match --line-regexp --extended-regexp --quiet "containerd://(v?$CONTAINERD_VERSION|Unknown)" <<<"$versions"
}

all_are_ready() {
  kubectl get nodes --no-headers | awk '$2 !~ /^Ready/ {print $1, $2; seen = 1} END {exit seen}'
}

# Fails if an etcd member runs a version below ETCD_MINIMUM, the oldest patch release from which etcd can be upgraded to
# the next minor version.
etcd_is_new_enough() {
  local oldest
  oldest=$(members_are_at_least "$ETCD_MINIMUM") ||
    fail "an etcd member runs $oldest, but the upgrade to Kubernetes $KUBERNETES_VERSION requires at least etcd $ETCD_MINIMUM" \
      "an earlier release of pulumi-kubeadm installed this etcd, or one of your patches pins its image" \
      "revert kubernetesVersion and run \`pulumi up\`, which updates etcd; if a patch pins the etcd image, pin a newer one"
}

main "$@" </dev/null
