#!/usr/bin/env bash
# Records a rollout's progress by applying PATCH, a JSON merge patch, to the ConfigMap pulumi-kubeadm-rollout.
: "${PATCH:?}"

main() {
  kubectl --namespace kube-system patch configmap pulumi-kubeadm-rollout --type merge --patch "$PATCH" >/dev/null ||
    fail "could not write the ConfigMap pulumi-kubeadm-rollout" "the API server does not answer, or the ConfigMap was deleted" \
      "run \`pulumi up\` again"
}

main "$@" </dev/null
