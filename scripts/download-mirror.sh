#!/usr/bin/env bash
# Downloads a cluster's binaries and images into a local cache folder, the mirror, and prints that folder.
# Downloads come from the official sites, or from the server at $BASE_URL if that is set.
# Usage: download-mirror.sh [--without-images] [KUBERNETES_VERSION]
#        download-mirror.sh --addons    downloads the addons enabled in $PULUMI_STACK (default: dev)
set -o errexit -o nounset -o pipefail

main() {
  local root project=. stack=dev flags=()
  root=$(dirname "${BASH_SOURCE[0]}")/..
  [[ ! -e $root/Pulumi.yaml ]] || project=$root
  [[ ${1:-} != --addons ]] || stack=${PULUMI_STACK:-dev}
  if [[ ${1:-} == --addons || ${1:-} == --without-images ]]; then
    flags=("$1")
    shift
  fi
  [[ ${PULUMI_KUBEADM_CACHE:-/} == /* ]] || export PULUMI_KUBEADM_CACHE=$PWD/$PULUMI_KUBEADM_CACHE
  exec node "$root/cli/bin.js" --cwd "$project" --stack "$stack" prepare --download "${flags[@]}" --kubernetes "${1:-}"
}

main "$@"
