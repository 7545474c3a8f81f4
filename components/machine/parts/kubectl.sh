#!/usr/bin/env bash
# A kubectl wrapper for the admin machine: the host from which scripts manage the cluster.
# It goes through the load balancer, and its kubeconfig is never written to disk.
: "${KUBECONFIG_TEXT:?}"

readonly transient_errors='Unable to connect|connection (refused|reset)|was refused|EOF|TLS handshake|client connection lost|dialing backend|upgrade connection|i/o timeout|request timed out|currently unable|etcdserver: (leader changed|no leader)|\(Timeout\)|InternalError|TooManyRequests|forbidden: User .* cannot '

# Keeps kubectl's discovery cache out of root's home directory.
export KUBECACHEDIR=/var/lib/pulumi-kubeadm/kubectl

# The exit code of `timeout` when the limit is reached.
readonly timed_out=124

# kubectl ARGUMENT...: runs kubectl without the HTTP proxy, and retries for a minute on errors from an API server that
# is starting or stopping. $limit_seconds, if set, limits each attempt. Reads stdin only for `--filename -`.
kubectl() {
  local input="" errors status limit=$((SECONDS + 60))
  if [[ " $* " == *" --filename - "* ]]; then
    input=$(cat)
  fi
  while true; do
    status=0
    { errors=$(NO_PROXY="*" no_proxy="*" timeout --foreground "${limit_seconds:-0}" kubectl --kubeconfig <(echo "$KUBECONFIG_TEXT") --request-timeout 30s "$@" <<<"$input" 2>&1 >&3) || status=$?; } 3>&1
    if ((status == 0 || SECONDS >= limit)) || [[ $status != "$timed_out" && ! $errors =~ $transient_errors ]]; then
      break
    fi
    sleep 1
  done
  [[ -z $errors ]] || echo "$errors" >&2
  return "$status"
}

# apply_objects [FLAG...]: applies the manifest on stdin.
# --validate=false saves a download of the API schema. Server-side apply rejects unknown fields even without validation.
apply_objects() {
  kubectl apply --server-side --field-manager pulumi-kubeadm --validate=false "$@" --filename - >/dev/null
}

# Waits until the API answers through the load balancer.
# The timeout is long because recovery takes at least two minutes when all API servers are down.
wait_for_api() {
  wait_for 300 "the API server behind the load balancer" kubectl get --raw /readyz ||
    fail "the API server does not answer through the load balancer: $LAST_SEEN" \
      "no control plane is ready, or the load balancer or virtual IP does not lead to one" "run npx pulumi-kubeadm status"
}

# node_field JSONPATH: prints a field of the Node object of $NODE, or nothing if the Node does not exist.
node_field() {
  kubectl get node "$NODE" --ignore-not-found --output "jsonpath=$1"
}

# Prints the kubelet and containerd versions of $NODE (`1.37.1 2.3.7`), or nothing if the Node does not exist. Strips
# the leading "v", which the kubelet and some containerd builds report.
node_versions() {
  node_field '{.status.nodeInfo.kubeletVersion} {.status.nodeInfo.containerRuntimeVersion}' |
    sed --regexp-extended 's#^v##; s# containerd://v?# #'
}

delete_token() {
  kubectl --namespace kube-system delete secret "bootstrap-token-$TOKEN_ID" --ignore-not-found >/dev/null
}
