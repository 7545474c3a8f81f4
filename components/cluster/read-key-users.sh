#!/usr/bin/env bash
# Lists the pods and service account token Secrets that may still use the old keys during a key rotation.
# Read-only.

main() {
  kubectl_once --namespace kube-system get configmap kube-root-ca.crt --show-managed-fields \
    --output 'jsonpath=published {.metadata.managedFields[?(@.manager=="kube-controller-manager")].time}{"\n"}'
  kubectl_once get pods --all-namespaces --field-selector status.phase=Running --output \
    'jsonpath={range .items[*]}pod {.metadata.namespace}/{.metadata.name} {.status.startTime} {.spec.volumes[*].name}{"\n"}{end}'
  kubectl_once get secrets --all-namespaces --field-selector type=kubernetes.io/service-account-token --output \
    'jsonpath={range .items[*]}token {.metadata.namespace}/{.metadata.name} {.metadata.creationTimestamp}{"\n"}{end}'
  echo "end"
}

main "$@" </dev/null
