#!/usr/bin/env bash
# conformance-suite.sh VERSION [--online|--offline]: gets e2e.test, ginkgo and kubectl of a Kubernetes version, and prints their
# folder.
set -o errexit -o nounset -o pipefail
# shellcheck source=scripts/prepare.sh
source "$(dirname "${BASH_SOURCE[0]}")/prepare.sh"
# shellcheck source=scripts/download.sh
source "$scripts/download.sh"

version=$1
folder=$CACHE/online/conformance-$version

fail() {
  say "$*"
  exit 1
}

main() {
  use_mirror
  online_or_offline "$@"
  [[ $PULUMI_KUBEADM_SOURCE == online ]] || exec "$project/offline/build-conformance.sh" "$version"
  [[ -d $folder ]] || download_suite
  printf '%s\n' "$folder"
}

download_suite() {
  local arch=amd64
  [[ $(uname -m) != aarch64 ]] || arch=arm64
  planned download-conformance
  own_progress
  lock_cache
  [[ ! -d $folder ]] || return 0
  rm -rf "$folder.unfinished"
  mkdir -p "$folder.unfinished"
  cd "$folder.unfinished"
  download_checked "kubernetes-test-linux-$arch.tar.gz" suite.tar.gz
  download_checked "bin/linux/$arch/kubectl" kubectl
  tar --extract --gzip --file suite.tar.gz --strip-components 3 kubernetes/test/bin/{e2e.test,ginkgo}
  rm suite.tar.gz
  chmod +x kubectl
  mv --no-target-directory "$PWD" "$folder"
}

# download_checked PATH FILE
download_checked() {
  local url=${BASE_URL:-https:/}/dl.k8s.io/release/v$version/$1 sum
  download_shown download-conformance "$url" "$2" || refuse_url "$url"
  sum=$("${curl[@]}" --silent "$url.sha256") || refuse_url "$url.sha256"
  sha256sum --check --status <<<"${sum:0:64}  $2" || refuse_changed "$url"
}

main "$@"
