#!/usr/bin/env bash
# Destroys the cluster and leaves nothing of it on this computer but the cache. Takes --online or --offline.
set -o errexit -o nounset -o pipefail
# shellcheck source=scripts/prepare.sh
source "$(dirname "${BASH_SOURCE[0]}")/prepare.sh"

main() {
  local argument
  for argument in "$@"; do
    [[ $argument == --online || $argument == --offline ]] ||
      refuse "$argument is not known, and nothing was destroyed; npm stop takes --online or --offline, and PULUMI_STACK=NAME in front of it destroys another stack than dev"
  done
  if [[ -d $STATE ]] || has_own_backend; then
    destroy "$@"
  fi
  if docker info >/dev/null 2>&1; then
    stop_docker_daemon
  fi
  echo "stopped; what can be used again is in $CACHE"
}

# A backend of the user's may have the stack where there are no files of it: of another checkout, or of a first up that failed.
destroy() {
  "$scripts/install-node-modules.sh"
  use_mirror
  online_or_offline "$@"
  say_source
  use_toolchain
  use_backend
  if has_stack; then
    ensure_stack find
    case $(configured platform local) in
      local) ensure_docker ;;
      aws) refuse_load_balancers ;;
    esac
    recover
    on_stack destroy --yes --skip-preview
    on_stack stack rm --yes --preserve-config
  fi
  if [[ -d $STATE ]]; then
    remove_leftovers
    remove_files
  fi
}

# The AWS load balancer controller ends with the nodes. What it leaves costs money, and AWS deletes no subnet in which it is.
# A cluster that does not answer must still be destroyed.
refuse_load_balancers() {
  local objects owners
  if ! objects=$(finalizers_of services,ingresses); then
    echo "the cluster could not be asked for load balancers of Services and Ingresses; if it had any, delete those with the tag elbv2.k8s.aws/cluster: $(configured clusterName "$STACK")" >&2
    return
  fi
  objects+=$'\n'$(finalizers_of gateways.gateway.networking.k8s.io || true)
  owners=$(awk '/(service|ingress|gateway)\.k8s\.aws\// { printf "%s %s, ", $1, $2 }' <<<"$objects")
  [[ -z $owners ]] ||
    refuse "AWS has load balancers for ${owners}which would outlive the cluster, so nothing was destroyed; delete these objects, then run npm stop again; if their controller is gone, delete the load balancers in AWS and run npm run pulumi -- destroy first"
}

# finalizers_of TYPES: a line for each object with its kind, its name and its finalizers.
finalizers_of() {
  timeout 60 "$scripts/kubectl.sh" get "$1" --all-namespaces --request-timeout 10s --output \
    'jsonpath={range .items[*]}{.kind} {.metadata.namespace}/{.metadata.name} {.metadata.finalizers}{"\n"}{end}' </dev/null 2>/dev/null
}

# A backend here that is not the one of the stack that was destroyed stays, with the passphrase that opens it.
remove_files() {
  local kept=()
  if [[ $own_backend == true ]]; then
    kept=(! -name backend ! -name passphrase)
  fi
  find "$STATE" -mindepth 1 -maxdepth 1 "${kept[@]}" -exec rm --recursive --force {} +
  rmdir --ignore-fail-on-non-empty "$STATE" "$project/.state"
}

# What an interrupted run of this checkout made and never recorded, which only platform local does. Those of another one have
# the same label.
remove_leftovers() {
  local label
  [[ $(configured platform local) == local ]] && docker info >/dev/null 2>&1 || return 0
  label=label=pulumi-kubeadm=pulumi-kubeadm-$(configured clusterName "$STACK")
  docker ps --all --quiet --filter "$label" | xargs --no-run-if-empty docker rm --force --volumes >/dev/null
  docker network ls --quiet --filter "$label" | xargs --no-run-if-empty docker network rm >/dev/null
}

main "$@"
