#!/usr/bin/env bash
# Creates the Go module modules/NAME-VERSION if it is missing, using the nearest existing version as a template.
# Usage: add-module.sh kubernetes|etcd|coredns VERSION
set -o errexit -o nounset -o pipefail
# shellcheck source=offline/go.sh
source "$(dirname "${BASH_SOURCE[0]}")/go.sh"
name=$1 version=$2

main() {
  [[ ! -d $modules/$name-$version ]] || return 0
  work=$(mktemp -d)
  trap 'rm -rf "$work"' EXIT
  cp --recursive "$(closest_module)" "$work/module"
  cd "$work/module"
  "require_$name"
  # `tidy -e` continues after errors. The tests of dependencies may import modules that cannot be downloaded.
  go mod tidy -e
  mv "$work/module" "$modules/$name-$version"
  echo "$name-$version" >>"$here/unaligned.txt"
}

# Prints the folder of the newest $name module with the requested minor version, or else of the newest $name module.
closest_module() {
  { compgen -G "$modules/$name-$(cut -d . -f 1,2 <<<"$version").*" || compgen -G "$modules/$name-*"; } |
    sort --version-sort | tail -n 1
}

# Sets the Kubernetes version in go.mod. Kubernetes' own go.mod points its staging modules (k8s.io/api and so on) at
# local folders, which does not work in a dependency. Point each at its published version, v0.MINOR.PATCH, instead.
require_kubernetes() {
  local source language staging
  source=$(source_of "k8s.io/kubernetes@v$version")
  language=$(sed --quiet 's/^go //p' "$source/go.mod")
  go mod edit -go "$language" -godebug "default=go${language%.*}"
  while read -r staging _; do
    go mod edit -replace "$staging=$staging@v0.${version#1.}"
  done < <(grep --fixed-strings '=> ./staging/' "$source/go.mod")
  go mod edit -require "k8s.io/kubernetes@v$version"
}

require_etcd() {
  go get go.etcd.io/etcd/{etcdctl,etcdutl,server}"/v3@v$version"
}

# Sets the CoreDNS version in go.mod, and updates the plugin imports in main.go to match that version.
require_coredns() {
  local source
  source=$(source_of "github.com/coredns/coredns@v$version")
  grep '_ "' "$source/core/plugin/zplugin.go" | grep --invert-match --extended-regexp '/(azure|clouddns|route53)"' >"$work/plugins"
  sed --in-place --expression "/caddy\/onevent/r $work/plugins" --expression '/_ "/d' main.go
  go mod edit -require "github.com/coredns/coredns@v$version"
}

main
