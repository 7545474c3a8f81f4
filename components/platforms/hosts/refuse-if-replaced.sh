#!/usr/bin/env bash
# The kubelet's ExecCondition: fails if another machine has taken over this node name.
# A machine that was replaced while it was down must not rejoin, or its pods would run twice.
set -o nounset

main() {
  local identity name config=/etc/kubernetes/admin.conf marked
  # systemd sets no HOME, so kubectl needs an explicit cache directory.
  export KUBECACHEDIR=/var/lib/pulumi-kubeadm/kubectl
  # Until this machine has joined, the Node may still carry the annotation of its predecessor.
  [[ -e /etc/kubernetes/pulumi-kubeadm/member ]] || return 0
  { read -r && read -r identity && read -r name; } </var/lib/pulumi-kubeadm/machine-of || return 0
  name=$(cat /etc/kubernetes/pulumi-kubeadm/node-name 2>/dev/null || echo "$name")
  # Prefer admin.conf: a control plane's kubelet.conf points to the local API server, which is not running yet.
  [[ -e $config ]] || config=/etc/kubernetes/kubelet.conf
  # Allow the start if no API server answers, as when the whole cluster boots.
  marked=$(kubectl --kubeconfig "$config" --request-timeout 5s get node "$name" \
    --output 'jsonpath={.metadata.annotations.pulumi-kubeadm/machine}') || return 0
  [[ -n $marked && $marked != "$identity" ]] || return 0
  echo "another machine has replaced this one as $name; reset this machine before reusing it" >&2
  return 1
}

main "$@" </dev/null
