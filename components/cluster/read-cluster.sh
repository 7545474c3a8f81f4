#!/usr/bin/env bash
# Prints the ConfigMap pulumi-kubeadm-state and the API server's response for each URL path in API_PATHS.
# If WITH_VOLUMES is true, also prints the bound PersistentVolumes, the nodes, and each pod's volume claims.
# Read-only. The last line of output says whether the API server answered.
: "${WITH_VOLUMES:?}" "${API_PATHS[@]-}"

main() {
  local answer
  held_lock | sed 's/^/lock /'
  if answer=$(read_objects 2>&1); then
    printf '%s\napi live\n' "$answer"
  elif [[ $answer == *"signed by unknown authority"* ]]; then
    echo "api foreign"
  else
    echo "api down"
  fi
}

read_objects() {
  get_objects --namespace kube-system configmap pulumi-kubeadm-state --ignore-not-found \
    --output 'jsonpath=record {.data}{"\n"}version {.metadata.resourceVersion}{"\n"}' || return
  read_paths || return
  [[ $WITH_VOLUMES == true ]] || return 0
  get_objects persistentvolumes --output 'jsonpath={range .items[?(@.status.phase=="Bound")]}volume {.spec}{"\n"}{end}' &&
    get_objects nodes --output 'jsonpath={range .items[*]}node {.metadata.name} {.metadata.labels}{"\n"}{end}' &&
    get_objects pods --all-namespaces --output \
      'jsonpath={range .items[*]}pod {.spec.nodeName} {.metadata.namespace} {.spec.volumes[*].persistentVolumeClaim.claimName}{"\n"}{end}'
}

# GETs each path in API_PATHS, and prints the response lines prefixed with "path INDEX". From /metrics it prints only
# apiserver_requested_deprecated_apis.
read_paths() {
  local index
  for index in "${!API_PATHS[@]}"; do
    get_objects --raw "${API_PATHS[index]}" | awk -v path="$index" '/^([{]|apiserver_requested_deprecated_apis)/ {print "path", path, $0}' || return
  done
}

get_objects() {
  nearest_kubectl get "$@"
}

main "$@" </dev/null
