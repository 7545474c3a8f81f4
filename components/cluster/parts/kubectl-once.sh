#!/usr/bin/env bash
# Runs kubectl without retries, so that it fails quickly if the cluster is down.
: "${KUBECONFIG_TEXT:?}"

kubectl_once() {
  KUBECACHEDIR=/var/lib/pulumi-kubeadm/kubectl NO_PROXY="*" no_proxy="*" \
    timeout 20 kubectl --kubeconfig <(echo "$KUBECONFIG_TEXT") --request-timeout 10s "$@"
}
