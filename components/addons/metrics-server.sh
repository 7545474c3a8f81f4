#!/usr/bin/env bash
# Deploys metrics-server (DO=start), registers its APIService (DO=serve), or removes both (DO=remove).
# If another installation already serves the metrics API, the script ignores $DO and removes our metrics-server.
: "${DO:?}" "${MANIFEST:?}" "${API:?}" "${SERVICE:?}"

metrics_limit_seconds=300

main() {
  local server
  one_at_a_time
  wait_for_api
  server=$(kubectl get apiservice v1beta1.metrics.k8s.io --ignore-not-found --output 'jsonpath={.spec.service.namespace}/{.spec.service.name}')
  if [[ -n $server && $server != "$SERVICE" ]]; then
    [[ $DO != start ]] || phase "skipped, because $server already serves the metrics API"
    remove "$MANIFEST"
    return
  fi
  case $DO in
    start)
      phase "starting metrics-server"
      apply_addon "$NODE" "$MANIFEST"
      ;;
    serve)
      phase "waiting until metrics-server has metrics"
      wait_for "$metrics_limit_seconds" "a pod of metrics-server to be ready" has_metrics || explain_no_metrics
      apply_addon "the metrics APIService" "$API"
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

# Succeeds if a metrics-server pod is ready, or if no node is Ready to run one.
# The metrics APIService is registered only afterwards, because an unavailable APIService blocks namespace deletion.
has_metrics() {
  local pods
  has_ready_node || return 0
  pods=$(pods_of "${SERVICE#*/}")
  [[ $'\n'$pods == *$'\nTrue '* ]] || ! echo "${pods:-no pod exists}"
}

explain_no_metrics() {
  fail "no pod of metrics-server is ready after $metrics_limit_seconds s: $(cut -c1-300 <<<"$LAST_SEEN" | paste -sd';')" \
    "the pod cannot be scheduled, its image cannot be pulled, or it cannot reach any kubelet" \
    "see \`npm run kubectl -- logs --namespace ${SERVICE%/*} --selector k8s-app=${SERVICE#*/}\`, then run \`pulumi up\` again, or set metricsServer: none"
}

main "$@" </dev/null
