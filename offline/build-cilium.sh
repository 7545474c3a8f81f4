#!/usr/bin/env bash
# Builds Cilium's Helm chart, agent image and operator image for the `cilium` e2e test. Prints the output folder.
set -o errexit -o nounset -o pipefail
# shellcheck source=offline/go.sh
source "$(dirname "${BASH_SOURCE[0]}")/go.sh"
# shellcheck source=offline/images.sh
source "$here/images.sh"

version=1.20.5
module=github.com/cilium/cilium
# The agent compiles its BPF programs with clang when it starts.
packages=bash,clang-19,coreutils,findutils,grep,iproute2,ipset,iptables,kmod,mount,util-linux

main() {
  local root result
  ensure_go
  begin_steps
  need_packages mmdebstrap
  go_step "Cilium $version" "cilium-$version" -tags "$tags,ipam_provider_operator" \
    -ldflags "-s -w -X '$module/pkg/version.ciliumVersion=$version offline 1970-01-01T00:00:00Z'" tool
  root=$products/cilium-root-$(sha256sum <<<"$packages" | head --bytes 12)
  step "base file system of the Cilium image" "$root" extract_packages "$packages"
  wait_for_steps
  result=$products/cilium-release-$(cat "$0" "$here/images.sh" - <<<"${product_of[cilium-$version]}" | sha256sum | head --bytes 12)
  step "packaging Cilium" "$result" package "${product_of[cilium-$version]}" "$root"
  wait_for_steps
  echo "$result"
}

# package BINARIES ROOT: writes Cilium's Helm chart, operator image and agent image.
# BINARIES is the folder of compiled Cilium programs. ROOT is the base file system of the agent image.
package() {
  local source
  source=$(source_of "$module@v$version")
  mkdir helm.cilium.io
  reproducible_tar --directory "$source/install/kubernetes" cilium | gzip --no-name >"helm.cilium.io/cilium-$version.tgz"
  program_image "quay.io/cilium/operator-generic:v$version" cilium-operator-generic "" "$1/operator=/usr/bin/cilium-operator-generic"
  agent_layer "$source" "$2"
  program_image "quay.io/cilium/cilium:v$version" cilium-dbg "$layer_id" \
    "$1/daemon=/usr/bin/cilium-agent" "$1/cilium-dbg=/usr/bin/cilium-dbg" "$1/cilium-cni=/opt/cni/bin/cilium-cni" \
    "$1/cilium-health=/usr/bin/cilium-health" "$1/responder=/usr/bin/cilium-health-responder" \
    "$1/mount=/usr/bin/cilium-mount" "$1/sysctlfix=/usr/bin/cilium-sysctlfix"
  rm ./*.tar
}

# agent_layer SOURCE ROOT: everything in the agent's image except its Go programs.
agent_layer() {
  local tool
  cp --archive --link "$2" root
  for tool in {iptables,ip6tables}{,-save,-restore}; do
    ln --symbolic --force xtables-nft-multi "root/usr/sbin/$tool"
  done
  ln --symbolic --force clang-19 root/usr/bin/clang
  ln --symbolic --force bash root/bin/sh
  mkdir -p root/var/lib/cilium root/run root/tmp
  rm -rf root/var/run root/var/cache root/var/lib/apt root/usr/include root/usr/lib/gcc
  ln --symbolic /run root/var/run
  cp --recursive --no-preserve=mode "$1/bpf" root/var/lib/cilium
  install "$1/images/cilium/init-container.sh" "$1/plugins/cilium-cni/"{install-plugin,cni-uninstall}.sh root
  layer root
}

main
