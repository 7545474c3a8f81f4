#!/usr/bin/env bash
# Sourced by the builds: container images, each written as an archive of the form that "docker save" writes, without
# Docker. Two runs give the same bytes: fixed times, order and owners.

reproducible_tar() {
  tar --create --sort=name --mtime=@0 --owner=0 --group=0 --numeric-owner --format=gnu "$@"
}

# layer FOLDER: makes the folder's content a layer; layer_id is its digest.
layer() {
  reproducible_tar --file layer.tar --directory "$1" .
  layer_id=$(sha256sum layer.tar | cut --delimiter ' ' --fields 1)
  mv layer.tar "$layer_id.tar"
  rm -rf "$1"
}

# image NAME ENTRYPOINT LAYER...: writes images/NAME.tar, an image made of layers given by their digests.
image() {
  local archive=images/$1.tar layers=("${@:3}") config_id entry
  describe_image "$1" "\"Entrypoint\":[\"$2\"]" "${layers[@]}"
  printf '[%s]\n' "$entry" >manifest.json
  mkdir -p "${archive%/*}"
  reproducible_tar --file "$archive" manifest.json "$config_id.json" "${layers[@]/%/.tar}"
  rm manifest.json "$config_id.json"
}

# describe_image NAME FIELDS LAYER...: writes $config_id.json with these fields of JSON; entry is the image's in manifest.json.
describe_image() {
  local config digests files
  printf -v digests '"sha256:%s",' "${@:3}"
  printf -v files '"%s.tar",' "${@:3}"
  config=$(
    cat <<JSON
{"architecture":"$(go env GOARCH)","os":"linux","created":"1970-01-01T00:00:00Z",
"config":{"Env":["PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"],$2,"WorkingDir":"/"},
"rootfs":{"type":"layers","diff_ids":[${digests%,}]}}
JSON
  )
  config_id=$(sha256sum <<<"$config" | cut --delimiter ' ' --fields 1)
  printf '%s\n' "$config" >"$config_id.json"
  printf -v entry '{"Config":"%s.json","RepoTags":["%s"],"Layers":[%s]}' "$config_id" "$1" "${files%,}"
}

# program_image NAME ENTRYPOINT BASE_LAYER FILE=PATH...: an image of files put at these paths, on a base layer unless that is empty.
program_image() {
  local name=$1 entrypoint=$2 base=$3 file
  for file in "${@:4}"; do
    mkdir -p "new-layer$(dirname "${file#*=}")"
    cp --link "${file%%=*}" "new-layer${file#*=}"
  done
  layer new-layer
  # shellcheck disable=SC2086 # no word when there is no base
  image "$name" "$entrypoint" $base "$layer_id"
  rm "$layer_id.tar"
}

# extract_packages PACKAGE,...: unpacks them and what they need into this folder, from this computer's own distribution.
extract_packages() {
  local codename sources
  codename=$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)
  mapfile -t sources < <(grep --recursive --files-with-matches --word-regexp "$codename-updates" /etc/apt/sources.list*)
  as_root mmdebstrap --variant=extract --include="$1" --dpkgopt='path-exclude=/usr/share/*' \
    --dpkgopt='path-exclude=*/gconv/*' "$codename" - "${sources[@]}" |
    tar --extract --exclude './dev/*' --exclude './etc/apt' --exclude './etc/dpkg' \
      --exclude './etc/resolv.conf' --exclude './etc/hostname'
}
