#!/usr/bin/env bash
# Functions for filling the mirror: a local folder that stores the download https://HOST/PATH as the file HOST/PATH.

# shellcheck source=scripts/cache.sh
source "$(dirname "${BASH_SOURCE[0]}")/cache.sh"
MIRROR=$CACHE/mirror

# mirror_is_complete VERSION ARCH ORIGIN: whether the mirror has all files for a Kubernetes version.
# Pass `shared` as VERSION to check the files that all Kubernetes versions use.
# ORIGIN is the wanted source of the files, such as a server's URL, or "built HASH" with a hash of the build's inputs.
mirror_is_complete() {
  local origin
  origin=$(cat "$MIRROR/.complete/$1-$2" 2>/dev/null) || return 1
  # Accept the existing files if they came from the wanted source ($3) or from the official download sites.
  [[ $origin == "$3" || $origin == official ]]
}

# publish_mirror VERSION ARCH ORIGIN FOLDER...: moves the folders' files into the mirror, adds them to SHA256SUMS, and
# marks VERSION as complete. The files of other versions stay in the mirror.
publish_mirror() {
  local complete=$MIRROR/.complete/$1-$2 folder
  mkdir -p "$MIRROR/.complete"
  rm -f "$complete"
  for folder in "${@:4}"; do
    (cd "$folder" && find . -type f -printf '%P\n' | LC_ALL=C sort | xargs sha256sum) >"$MIRROR/.new"
    cp --archive --link --force "$folder/." "$MIRROR"
    touch "$MIRROR/SHA256SUMS"
    awk '!($2 in sum) { order[++n] = $2 } { sum[$2] = $1 } END { for (i = 1; i <= n; i++) print sum[order[i]] "  " order[i] }' \
      "$MIRROR/SHA256SUMS" "$MIRROR/.new" | LC_ALL=C sort --key 2 >"$MIRROR/.sums"
    mv "$MIRROR/.sums" "$MIRROR/SHA256SUMS"
    rm -rf "$MIRROR/.new" "$folder"
  done
  printf '%s\n' "$3" >"$complete"
}

# checksum_in_mirror PATH: prints the checksum that SHA256SUMS lists for PATH. Prints nothing if the file is missing
# or not listed.
checksum_in_mirror() {
  [[ ! -e $MIRROR/$1 || ! -e $MIRROR/SHA256SUMS ]] || awk -v path="$1" '$2 == path { print $1 }' "$MIRROR/SHA256SUMS"
}

# An empty file that marks an image as built offline. offline/build-addon.sh puts it inside the image's tar archive, so
# that the marker survives when the image is copied to another mirror.
OFFLINE_MARK=offline-build

# is_offline_build PATH: whether PATH, relative to the mirror, is an addon image that was built offline.
is_offline_build() {
  [[ $1 == images/* ]] && tar --list --file "$MIRROR/$1" "$OFFLINE_MARK" >/dev/null 2>&1
}
