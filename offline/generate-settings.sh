#!/usr/bin/env bash
# Regenerates config/tables/generated, the tables of valid Kubernetes and etcd settings.
# Also records which settings the real components accept, for the tests in test/config/upstream.
# The arguments are Kubernetes versions. The default is the newest version of each minor release in modules/.
set -o errexit -o nounset -o pipefail
# shellcheck source=offline/go.sh
source "$(dirname "${BASH_SOURCE[0]}")/go.sh"

# generate VERSION: builds and runs the table generators for one Kubernetes version.
# The generators' Go code is kept outside modules/, so that edits do not invalidate the cached binaries of the modules.
generate() {
  local version=$1 programs=$CACHE/offline/settings/$1 minor etcd
  minor=$(cut -d . -f 1,2 <<<"$version")
  read -r etcd _ <"$modules/kubernetes-$version/parts"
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
