#!/usr/bin/env bash
# Builds Pulumi's Kubernetes provider, which stacks such as examples/app need. Installs it next to the plugins that
# build-toolchain.sh builds, and prints the provider's folder.
set -o errexit -o nounset -o pipefail
# shellcheck source=offline/go.sh
source "$(dirname "${BASH_SOURCE[0]}")/go.sh"

main() {
  local bin folder version
  version=$(sed --quiet 's#^ *"@pulumi/kubernetes": "\(.*\)",*#\1#p' "$here/../examples/app/package.json")
  bin=$("$here/build-toolchain.sh")
  folder=${bin%/bin}/plugins/resource-kubernetes-v$version
  if [[ ! -d $folder ]]; then
    build "$folder"
  fi
  printf '%s\n' "$folder"
}

build() {
  begin_steps
  go_step "Kubernetes provider $version" pulumi-kubernetes \
    -ldflags "-s -w -X github.com/pulumi/pulumi-kubernetes/provider/v4/pkg/version.Version=$version" tool
  wait_for_steps
  rm -rf "$1.unfinished"
  cp --archive --link "${product_of[pulumi-kubernetes]}" "$1.unfinished"
  mv --no-target-directory "$1.unfinished" "$1"
}

main
