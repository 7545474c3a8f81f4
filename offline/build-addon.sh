#!/usr/bin/env bash
# Builds optional addons from Go modules and distribution or conda-forge packages, instead of downloading releases.
# Usage: build-addon.sh traefik|local-path|metallb|gateway-api|helm...
# Adds the results to the mirror (the local download cache), and prints its folder. Never overwrites official downloads.
set -o errexit -o nounset -o pipefail
# shellcheck source=offline/go.sh
source "$(dirname "${BASH_SOURCE[0]}")/go.sh"
# shellcheck source=scripts/mirror.sh
source "$here/../scripts/mirror.sh"
# shellcheck source=offline/addon-contents.sh
source "$here/addon-contents.sh"

main() {
  local name arch pending=()
  (($# > 0)) || fail "usage: build-addon.sh NAME...; the names are $addons"
  ensure_go
  arch=$(go env GOARCH)
  for name in "$@"; do
    paths_of "$name" >/dev/null || fail "unknown addon \"$name\"; the names are $addons"
    [[ -z $(pending_paths "$name") ]] || pending+=("$name")
  done
  if ((${#pending[@]} > 0)); then build "${pending[@]}"; fi
  printf '%s\n' "$MIRROR"
}

# key_of NAME: prints the addon's cache key, a hash of its go.mod and the packaging scripts.
key_of() {
  {
    find "$modules" -path "$modules/$1-*/go.mod" -exec cat {} +
    cat "$here/"{addon-contents,images}.sh
  } | sha256sum | head --bytes 12
}

# pending_paths NAME: prints the addon's paths that the mirror lacks, or has from an outdated build.
pending_paths() {
  local path
  for path in $(paths_of "$1"); do
    if [[ -z $(checksum_in_mirror "$path") ]] ||
      { is_offline_build "$path" && ! mirror_is_complete "addon-$1" "$arch" "built $(key_of "$1")"; }; then
      echo "$path"
    fi
  done
}

build() {
  local name paths key
  step_jobs=1
  begin_steps
  for name in "$@"; do
    get_parts "$name"
  done
  wait_for_steps
  for name in "$@"; do
    # Another run may have published this addon while this run waited for the lock.
    paths=$(pending_paths "$name")
    [[ -n $paths ]] || continue
    key=$(key_of "$name")
    rm -rf "$products/addon-$name-$key"
    step "packaging $name" "$products/addon-$name-$key" package "$name" "$paths"
    wait_for_steps
    publish_mirror "addon-$name" "$arch" "built $key" "$products/addon-$name-$key"
    [[ $name != traefik ]] || say "warning: the local build of ${traefik_images[-1]} contains Traefik $traefik, which lacks" \
      "security fixes. Use this image only for tests. To download the official image, run npm start -- --online."
  done
}

# package NAME PATHS: creates the addon's files for the mirror, such as image archives and manifests. Writes them to the
# current folder, and keeps only those listed in PATHS.
package() {
  local path
  mkdir all
  (cd all && "make_${1//-/_}")
  for path in $2; do
    mkdir -p "${path%/*}"
    mv "all/$path" "$path"
    if [[ $path == images/* ]]; then
      install --mode 0644 /dev/null "all/$OFFLINE_MARK"
      tar --append --mtime=@0 --owner=0 --group=0 --numeric-owner --file "$path" --directory all "$OFFLINE_MARK"
    fi
  done
  rm -rf all
}

main "$@"
