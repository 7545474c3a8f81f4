#!/usr/bin/env bash
# Regenerates config/tables/generated, the tables of valid Kubernetes and etcd settings.
# Also records which sample settings pass Kubernetes' own validation, for the tests in test/config/upstream.
# The arguments are Kubernetes versions. The default is the newest offline/modules/kubernetes-* of each minor version.
set -o errexit -o nounset -o pipefail
# shellcheck source=offline/go.sh
source "$(dirname "${BASH_SOURCE[0]}")/go.sh"

# generate VERSION: writes the tables of valid Kubernetes and etcd settings for one Kubernetes version.
generate() {
  local version=$1 programs=$CACHE/offline/settings/$1 minor etcd
  minor=$(cut -d . -f 1,2 <<<"$version")
  read -r etcd _ <"$modules/kubernetes-$version/parts"
  # Compile the Go programs that list the settings. Do not move their source into $modules, because any edit there
  # forces a rebuild of Kubernetes or etcd.
  go build -C "$modules/kubernetes-$version" -o "$programs/kubernetes" -ldflags "-s -w$(version_flags "$version")" \
    "$here"/settings/kubernetes/*.go
  go build -C "$modules/$etcd" -o "$programs/etcd" -ldflags "-s -w" "$here"/settings/etcd/*.go
  npx tsx offline/settings/writeTables.ts "$minor" "$programs"
  npx tsx test/config/upstream/record.ts "$minor" "$programs"
}

ensure_go
cd "$here/.."
versions=("$@")
(($# > 0)) || mapfile -t versions < <(printf '%s\n' "$modules"/kubernetes-* | sed 's/.*kubernetes-//; s/-/~/' |
  sort --version-sort --reverse | awk -F . '!seen[$2]++' | tr '~' -)
for version in "${versions[@]}"; do
  generate "$version"
done
