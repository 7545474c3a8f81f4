#!/usr/bin/env bash
# Downloads a cluster's binaries and images into a local cache folder, the mirror, and prints that folder.
# Downloads come from the official sites, or from the server at $BASE_URL if that is set.
# Usage: download-mirror.sh [--without-images] [KUBERNETES_VERSION]
#        download-mirror.sh --addons    downloads the addons enabled in $PULUMI_STACK (default: dev)
set -o errexit -o nounset -o pipefail
# shellcheck source=scripts/mirror.sh
source "$(dirname "${BASH_SOURCE[0]}")/mirror.sh"
# shellcheck source=scripts/download.sh
source "$(dirname "${BASH_SOURCE[0]}")/download.sh"

fail() {
  say "$@"
  exit 1
}

main() {
  local images=yes origin=${BASE_URL:-official} software work
  arch=$(architecture)
  if [[ ${1:-} == --addons ]]; then
    software=${PULUMI_KUBEADM_SOFTWARE:-$(list_software "${PULUMI_STACK:-dev}" --addons)}
    get_addons "$software"
    printf '%s\n' "$MIRROR"
    return
  elif [[ ${1:-} == --without-images ]]; then
    images=no origin+=" without images"
    shift
  fi
  software=${PULUMI_KUBEADM_SOFTWARE:-$(list_software dev --kubernetes "${1:-}")}
  kubernetes=$(sed -n 's#^kubeadm dl.k8s.io/release/v\([^/]*\)/.*#\1#p' <<<"$software")
  mapfile -t work < <(missing "$software")
  if ((${#work[@]} > 0)) || ! mirror_is_complete "$kubernetes" "$arch" "$origin"; then
    planned "${work[@]}"
    lock_cache
    folder=$MIRROR/.downloads-$kubernetes-$arch
    mkdir -p "$folder"
    get_files "$software"
    if [[ $images == yes ]]; then
      get_images "$software"
    fi
    publish_mirror "$kubernetes" "$arch" "$origin" "$folder"
  fi
  printf '%s\n' "$MIRROR"
}

# get_addons SOFTWARE: downloads only what is missing or outdated. Each item is added to the mirror immediately, so that
# a failed run can be resumed.
get_addons() {
  local kind path sha256 line lines=() work=()
  while read -r kind path sha256 _; do
    if [[ -z $kind ]] || is_current "$kind" "$path" "$sha256"; then continue; fi
    lines+=("$kind $path $sha256 -")
    if [[ $kind == image ]]; then work+=("pull-${path##*/}"); else work+=("download-$kind"); fi
  done <<<"$1"
  ((${#work[@]} > 0)) || return 0
  planned "${work[@]}"
  lock_cache
  folder=$MIRROR/.downloads-addons
  rm -rf "$folder"
  for line in "${lines[@]}"; do
    get_files "$line"
    get_images "$line"
    publish_mirror addons "$arch" "$origin" "$folder"
  done
}

# is_current KIND PATH SHA256: whether an addon's file or image is in the local mirror and needs no new download.
is_current() {
  local path=$2 found
  [[ $1 != image ]] || path=images/$2.tar
  found=$(checksum_in_mirror "$path")
  [[ -n $found ]] || return 1
  # Keep a file whose checksum matches, and any downloaded image. Replace an image built offline, which may be outdated.
  if [[ $found == "$3" ]] || { [[ $1 == image ]] && ! is_offline_build "$path"; }; then return 0; fi
  # Skip the download if the server at BASE_URL lists the same checksum as the local file.
  [[ -n ${BASE_URL:-} && $1 != addon-* && $found == "$(checksum_at_base "$path")" ]]
}

checksum_at_base() {
  fetch SHA256SUMS | awk -v path="$1" '$2 == path { print $1 }'
}

# list_software STACK FLAG...: prints what to download, in the format of cli/setup/softwareList.ts. Used only
# if this script is run directly; the CLI passes the list in PULUMI_KUBEADM_SOFTWARE.
list_software() {
  local root project=.
  root=$(dirname "${BASH_SOURCE[0]}")/..
  [[ ! -e $root/Pulumi.yaml ]] || project=$root
  node "$root/cli/bin.js" --cwd "$project" --stack "$1" prepare --list-software "$arch" "${@:2}"
}

architecture() {
  case $(uname -m) in
  x86_64) echo amd64 ;;
  aarch64 | arm64) echo arm64 ;;
  *) fail "this computer's architecture, $(uname -m), is not supported; only amd64 and arm64 are" ;;
  esac
}

# missing LIST: prints a name, such as download-kubeadm, for each file or image in LIST that is not downloaded yet.
# Checks every file even after a finished download, because an older pulumi-kubeadm release may have needed fewer files.
missing() {
  local kind path
  while read -r kind path _; do
    if [[ $kind != image ]]; then
      [[ -e $MIRROR/$path ]] || echo "download-$kind"
    elif [[ $images == yes && ! -e $MIRROR/images/$path.tar ]]; then
      echo "pull-${path##*/}"
    fi
  done <<<"$1"
}

get_files() {
  local name path sha256 sums
  while read -r name path sha256 sums; do
    [[ $name != image ]] || continue
    download "download-$name" "$path" "$sha256" "$sums"
    chmod +x "$folder/$path"
  done <<<"$1"
}

# download TASK PATH SHA256 CHECKSUM_FILE: downloads one file into $folder, unless a verified copy exists.
download() {
  local file=$folder/$2 expected=$3 url=${BASE_URL:-https:/}/$2
  # The mirror at BASE_URL may hold binaries that were built from source, so use its checksums instead of the official
  # ones. Addon charts and manifests must still match their pinned checksums.
  if [[ -n ${BASE_URL:-} && $1 != download-addon-* ]]; then
    expected=$(checksum_at_base "$2")
  elif [[ $expected == - ]]; then
    expected=$(fetch "$4" | awk -v file="${2##*/}" 'NF == 1 || $2 == file || $2 == "*" file { print $1; exit }')
  fi
  [[ $expected =~ ^[0-9a-f]{64}$ ]] || fail "no checksum was found for https://$2; unverified files are not used"
  if matches "$file" "$expected"; then
    progress "$1" 100
    return
  fi
  mkdir -p "${file%/*}"
  if matches "$MIRROR/$2" "$expected"; then
    cp --link --force "$MIRROR/$2" "$file"
    progress "$1" 100
    return
  fi
  if ! download_with_progress "$1" "$url" "$file"; then
    [[ $1 == download-addon-* ]] || fail_download "$url"
    fail "$url could not be downloaded; check the URL, then run the same command again"
  elif ! matches "$file" "$expected"; then
    [[ $1 == download-addon-* ]] || fail_checksum "$url"
    fail "$url failed verification: its sha256 is $(sha256sum <"$file" | head --bytes 64), but $expected is pinned"
  fi
}

fetch() {
  "${curl[@]}" --silent "${BASE_URL:-https:/}/$1" || fail_download "${BASE_URL:-https:/}/$1"
}

matches() { sha256sum --check --status <<<"$2  $1" 2>/dev/null; }

# Downloads image archives from BASE_URL if it is set. Otherwise pulls the images from the official registries.
get_images() {
  local kind name file registry
  while read -r kind name _; do
    [[ $kind == image ]] || continue
    if [[ -n ${BASE_URL:-} ]]; then
      download "pull-${name##*/}" "images/$name.tar" - -
      continue
    fi
    progress "pull-${name##*/}" by-time "pulling $name"
    registry=${name%%/*}
    docker pull --quiet "$name" >/dev/null ||
      fail "$name could not be pulled from ${registry/#docker.io/Docker Hub}; check that \"docker pull $name\" works, then run the same command again"
    file=$folder/images/$name.tar
    mkdir -p "${file%/*}"
    docker save --output "$file" "$name"
    progress "pull-${name##*/}" 100
  done <<<"$1"
}

main "$@"
