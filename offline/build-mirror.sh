#!/usr/bin/env bash
# Builds the files and images of one Kubernetes version from Go modules and distribution packages, and adds them to the
# mirror. Prints the mirror's folder.
set -o errexit -o nounset -o pipefail
# shellcheck source=offline/go.sh
source "$(dirname "${BASH_SOURCE[0]}")/go.sh"
# shellcheck source=offline/mirror-contents.sh
source "$here/mirror-contents.sh"
# shellcheck source=scripts/mirror.sh
source "$here/../scripts/mirror.sh"

kubernetes=${1:?usage: build-mirror.sh KUBERNETES_VERSION}
# The baseline of base/software.ts, and the recommended version of base/overrides.ts.
containerds=(2.3.7 2.3.8) runcs=(1.4.3 1.4.5)
cni_plugins=1.9.1 cni_flannel=0.9.1 flannel=0.28.9 flannel_cni_plugin=1.9.1-flannel3
network_policies=1.1.1 metrics_server=0.9.0
base_packages=busybox-static,conntrack,iproute2,iptables,kmod,nftables
strip="-s -w"

main() {
  local etcd coredns etcd_tag shared key shared_key arch
  [[ -f $modules/kubernetes-$kubernetes/parts ]] ||
    fail "Kubernetes $kubernetes cannot be built offline; available: $(cd "$modules" && echo kubernetes-*)." \
      "To add a version, see offline/README.md."
  read -r etcd coredns etcd_tag <"$modules/kubernetes-$kubernetes/parts"
  ensure_go
  arch=$(go env GOARCH)
  shared=("${containerds[@]/#/containerd-}" "${runcs[@]/#/runc-}"
    "cni-plugins-$cni_plugins" "cni-flannel-$cni_flannel" "flannel-$flannel"
    "kube-network-policies-$network_policies" "metrics-server-$metrics_server")
  shared_key=$(key_of "${shared[@]}")
  key=$(key_of "kubernetes-$kubernetes" "$etcd" "$coredns" "${shared[@]}")
  if ! mirror_is_complete "$kubernetes" "$arch" "built $key"; then
    build
  fi
  printf '%s\n' "$MIRROR"
}

# key_of MODULE...: prints a cache key, a hash of the modules and the build scripts.
key_of() {
  {
    sums_of "${@/#/$modules/}"
    cat "$here/"{build-mirror,mirror-contents,images}.sh | sha256sum
  } | sha256sum | head --bytes 12
}

build() {
  local with_shared=false base made
  begin_steps
  mirror_is_complete "$kubernetes" "$arch" "built $key" && return
  if ! mirror_is_complete shared "$arch" "built $shared_key"; then
    with_shared=true
  fi
  need_packages gcc libc6-dev libseccomp-dev mmdebstrap pkg-config
  base=$products/base-$arch-$(sha256sum <<<"$base_packages $(declare -f make_base extract_packages)" | head --bytes 12)
  step "base layer of the kube-proxy and flannel images" "$base" make_base
  compile_kubernetes
  if $with_shared; then compile_shared; fi
  wait_for_steps
  made=("$products/"{images,archives}"-$kubernetes-$arch-$key")
  step "images" "${made[0]}" make_images
  step "archives" "${made[1]}" make_archives
  if $with_shared; then step "what versions share" "$products/shared-$arch-$shared_key" make_shared; fi
  wait_for_steps
  # Publish the Kubernetes version last, because a rerun treats it as proof that the whole build has finished.
  if $with_shared; then publish_mirror shared "$arch" "built $shared_key" "$products/shared-$arch-$shared_key"; fi
  publish_mirror "$kubernetes" "$arch" "built $key" "${made[@]}"
}

compile_kubernetes() {
  go_step "kubernetes $kubernetes" "kubernetes-$kubernetes" -ldflags "$strip$(version_flags "$kubernetes")" tool
  # Wait for the Kubernetes build to finish, so that later builds reuse its compiled Go packages.
  # step_jobs=1 allows only one background job, so this go_step waits for all earlier ones.
  step_jobs=1 go_step "${etcd/-/ }" "$etcd" -ldflags "$strip" tool
  go_step "${coredns/-/ }" "$coredns" -ldflags "$strip" .
}

compile_shared() {
  local containerd runc
  for containerd in "${containerds[@]}"; do
    go_step "containerd $containerd" "containerd-$containerd" -tags "$tags,static_build,no_btrfs,no_devmapper,no_zfs" \
      -ldflags "$strip -X github.com/containerd/containerd/v2/version.Version=v$containerd" tool
  done
  for runc in "${runcs[@]}"; do
    CGO_ENABLED=1 go_step "runc $runc" "runc-$runc" -tags "$tags,seccomp,urfave_cli_no_docs" \
      -ldflags "$strip -extldflags -static" tool
  done
  go_step "CNI plugins $cni_plugins" "cni-plugins-$cni_plugins" \
    -ldflags "$strip -X github.com/containernetworking/plugins/pkg/utils/buildversion.BuildVersion=v$cni_plugins" tool
  go_step "flannel's CNI plugin $cni_flannel" "cni-flannel-$cni_flannel" -ldflags "$strip" tool
  CGO_ENABLED=1 go_step "flannel $flannel" "flannel-$flannel" \
    -ldflags "$strip -X github.com/flannel-io/flannel/pkg/version.Version=v$flannel -extldflags -static" tool
  go_step "network policies $network_policies" "kube-network-policies-$network_policies" -ldflags "$strip" tool
  go_step "metrics-server $metrics_server" "metrics-server-$metrics_server" \
    -ldflags "$strip -X k8s.io/client-go/pkg/version.gitVersion=v$metrics_server" tool
}

main
