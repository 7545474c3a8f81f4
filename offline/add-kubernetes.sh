#!/usr/bin/env bash
# Creates the Go modules in offline/modules that are needed to build another Kubernetes version from source.
# Usage: add-kubernetes.sh VERSION
# For a new minor version, also updates base/kubernetes.ts and the lists of valid flags in config/tables.
# Run the script again to resume after a failure.
set -o errexit -o nounset -o pipefail
# shellcheck source=offline/go.sh
source "$(dirname "${BASH_SOURCE[0]}")/go.sh"

main() {
  local version=${1#v} source parts etcd coredns
  ensure_go
  cd "$here/.."
  source=$(source_of "k8s.io/kubernetes@v$version")
  parts=$(npx tsx offline/record/main.ts "$version" "$source/cmd/kubeadm/app/constants/constants.go")
  read -r etcd coredns _ <<<"$parts"
  offline/add-module.sh etcd "${etcd#etcd-}"
  offline/add-module.sh coredns "${coredns#coredns-}"
  offline/add-module.sh kubernetes "$version"
  echo "$parts" >"$modules/kubernetes-$version/parts"
  # Generate the tables of valid Kubernetes flags and config fields if this minor version has none yet. Always do so for
  # 1.N.0 and its release candidates, because flags and fields can still change between them.
  if [[ $version =~ ^1\.[0-9]+\.0 || ! -e config/tables/generated/${version%.*}.json ]]; then
    offline/generate-settings.sh "$version"
  fi
  npx tsx scripts/describeKeys.ts
  npx prettier --log-level warn --write docs/tasks/upgrade.md
  say "added Kubernetes $version; see \"Adding a Kubernetes version\" in offline/README.md for what to review"
}

[[ $* =~ ^v?1\.[0-9]+\.([0-9]+|0-rc\.[0-9]+)$ ]] || fail "usage: offline/add-kubernetes.sh VERSION, for example 1.38.0 or 1.38.0-rc.0"
main "$1"
