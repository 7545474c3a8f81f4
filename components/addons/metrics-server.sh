#!/usr/bin/env bash
# Starts metrics-server, leads the API of metrics to it, or removes both. Where somebody else serves that API, the program has none.
: "${DO:?}" "${MANIFEST:?}" "${API:?}" "${SERVICE:?}"

metrics_limit_seconds=300

main() {
  local server
  one_at_a_time
  wait_for_api
  server=$(kubectl get apiservice v1beta1.metrics.k8s.io --ignore-not-found --output 'jsonpath={.spec.service.namespace}/{.spec.service.name}')
  if [[ -n $server && $server != "$SERVICE" ]]; then
    [[ $DO != start ]] || phase "is not installed, since $server serves the metrics of this cluster"
    remove "$MANIFEST"
    return
  fi
  case $DO in
    start)
      phase "starting metrics-server"
      apply_objects --force-conflicts <<<"$MANIFEST"
      ;;
    serve)
      phase "waiting until metrics-server has metrics"
      wait_for "$metrics_limit_seconds" "a pod of metrics-server to be ready" has_metrics || explain_no_metrics
      apply_objects --force-conflicts <<<"$API"
      ;;
    remove)
      phase "removing metrics-server"
      remove "$API"
      remove "$MANIFEST"
      ;;
  esac
}

remove() {
  kubectl delete --ignore-not-found --wait=false --filename - >/dev/null <<<"$1"
}

# An API that is registered and does not answer stops the deletion of namespaces.
has_metrics() {
  local pods
  has_ready_node || return 0
  pods=$(pods_of "${SERVICE#*/}")
  [[ $'\n'$pods == *$'\nTrue '* ]] || ! echo "${pods:-there is none}"
}

explain_no_metrics() {
  fail "no pod of metrics-server is ready after $metrics_limit_seconds s: $(cut -c1-300 <<<"$LAST_SEEN" | paste -sd';')" \
    "no node has room for it, its image cannot be pulled, or no kubelet answers it" \
    "see \`npm run kubectl -- logs --namespace ${SERVICE%/*} --selector k8s-app=${SERVICE#*/}\`, then run \`pulumi up\` again, or set metricsServer: none"
}

main "$@" </dev/null
