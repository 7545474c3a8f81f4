#!/usr/bin/env bash
# Fills the mirror from the official sites, or from another mirror named by BASE_URL. Prints the mirror's folder.
# Usage: download-mirror.sh [--without-images] [KUBERNETES_VERSION]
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
  if [[ ${1:-} == --without-images ]]; then
    images=no origin+=" without images"
    shift
  fi
  arch=$(architecture)
  software=${PULUMI_KUBEADM_SOFTWARE:-$(list_software "${1:-}")}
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

# list_software VERSION: prints the files and images to download, in the format of cli/setup/softwareList.ts. Used only
# if this script is run directly; the CLI passes the list in PULUMI_KUBEADM_SOFTWARE.
list_software() {
  local root project=.
  root=$(dirname "${BASH_SOURCE[0]}")/..
  [[ ! -e $root/Pulumi.yaml ]] || project=$root
  node "$root/cli/bin.js" --cwd "$project" --stack dev prepare --list-software "$arch" --kubernetes "$1"
}

architecture() {
  case $(uname -m) in
  x86_64) echo amd64 ;;
  aarch64 | arm64) echo arm64 ;;
  *) fail "this computer's architecture, $(uname -m), is not supported; only amd64 and arm64 are" ;;
  esac
}

# missing SOFTWARE: prints a download task for each file or image that the mirror lacks. Each file is checked, because
# an older release may have marked the mirror complete with fewer files.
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
  local file=$folder/$2 expected=$3
  if [[ -n ${BASE_URL:-} ]]; then
    expected=$(fetch SHA256SUMS | awk -v path="$2" '$2 == path { print $1 }')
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
  download_with_progress "$1" "${BASE_URL:-https:/}/$2" "$file" || fail_download "${BASE_URL:-https:/}/$2"
  matches "$file" "$expected" || fail_checksum "${BASE_URL:-https:/}/$2"
}

fetch() {
  "${curl[@]}" --silent "${BASE_URL:-https:/}/$1" || fail_download "${BASE_URL:-https:/}/$1"
}

matches() { sha256sum --check --status <<<"$2  $1" 2>/dev/null; }

# Downloads images as files from a mirror, or pulls them with Docker from the official registries.
get_images() {
  local kind name file
  while read -r kind name _; do
    [[ $kind == image ]] || continue
    if [[ -n ${BASE_URL:-} ]]; then
      download "pull-${name##*/}" "images/$name.tar" - -
      continue
    fi
    progress "pull-${name##*/}" by-time "pulling $name"
    docker pull --quiet "$name" >/dev/null ||
      fail "$name could not be pulled; check that \"docker pull $name\" works, then run the same command again"
    file=$folder/images/$name.tar
    mkdir -p "${file%/*}"
    docker save --output "$file" "$name"
    progress "pull-${name##*/}" 100
  done <<<"$1"
}

main "$@"
