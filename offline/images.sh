#!/usr/bin/env bash
# Functions for the offline/build-*.sh scripts that write container images in `docker save` format, without Docker.
# The archives are reproducible, because timestamps, file order and owners are fixed.

reproducible_tar() {
  tar --create --sort=name --mtime=@0 --owner=0 --group=0 --numeric-owner --format=gnu "$@"
}

# layer FOLDER: packs the folder into an image layer, deletes the folder, and sets layer_id to the layer's digest.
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

# describe_image NAME FIELDS LAYER...: writes the image config $config_id.json, which includes the JSON fields FIELDS.
# Sets `entry` to the image's entry for manifest.json.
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

# program_image NAME ENTRYPOINT BASE_LAYER FILE=PATH...: writes an image that has each FILE at its PATH. Pass an empty
# BASE_LAYER to build from scratch.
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

# extract_packages PACKAGE,...: unpacks packages of this computer's distribution, with their dependencies, into the
# current folder.
extract_packages() {
  local codename sources
  codename=$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)
  mapfile -t sources < <(grep --recursive --files-with-matches --word-regexp "$codename-updates" /etc/apt/sources.list*)
  as_root mmdebstrap --variant=extract --include="$1" --dpkgopt='path-exclude=/usr/share/*' \
    --dpkgopt='path-exclude=*/gconv/*' "$codename" - "${sources[@]}" |
    tar --extract --exclude './dev/*' --exclude './etc/apt' --exclude './etc/dpkg' \
      --exclude './etc/resolv.conf' --exclude './etc/hostname'
}
