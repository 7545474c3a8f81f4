#!/usr/bin/env bash
# Downloads pinned software from upstream or from the mirror, and always verifies its checksum.
# MIRROR_STAYS is true if the mirror is a permanent local folder. Binaries are then symlinked instead of copied.
: "${MIRROR?}" "${MIRROR_STAYS:?}" "${DOWNLOADS[@]:?}"

fetched=/var/cache/pulumi-kubeadm

# download NAME: looks up NAME in the DOWNLOADS list, and prints its URL path for this machine's architecture.
# To fetch the file itself, use `get`.
download() {
  printf '%s\n' "${DOWNLOADS[@]}" | awk -v name="$1" -v machine="$(architecture)" '$1 == name && $2 == machine {print $3}'
}

architecture() {
  case $(uname -m) in
    aarch64) echo arm64 ;;
    *) echo amd64 ;;
  esac
}

# checksum NAME: prints the expected SHA-256. With a mirror, it comes from the mirror's SHA256SUMS. Otherwise it is the
# checksum pinned in DOWNLOADS. If none is pinned, the upstream checksum file is used. A checksum from the key
# `software` always wins.
checksum() {
  local path pinned publisher sums=/run/pulumi-kubeadm.sums
  path=$(download "$1")
  read -r pinned publisher < <(printf '%s\n' "${DOWNLOADS[@]}" | awk -v path="$path" '$3 == path {print $4, $5}')
  if [[ $publisher == pinned || -z $MIRROR && $pinned != - ]]; then
    echo "$pinned"
    return
  fi
  if [[ -n $MIRROR ]]; then
    fetch "$MIRROR/SHA256SUMS" "$sums"
  else
    fetch "https://$publisher" "$sums"
    path=${path##*/}
  fi
  # Find the checksum in a line of the form "SHA256 PATH", or just "SHA256", since some publishers omit the path.
  awk -v path="$path" '$2 == path || $2 == "*" path || NF == 1 && length($1) == 64 && $1 !~ /[^0-9a-f]/ {print $1}' "$sums"
}

# fetch URL FILE: downloads the URL. Aborts if the speed stays below 1 kB/s for 20 s.
fetch() {
  curl --fail --silent --show-error --location --retry 3 --connect-timeout 10 --speed-limit 1000 --speed-time 20 \
    --output "$2" "$1" ||
    fail "could not download $1" "the site or the mirror does not answer, or lacks the file" \
      "check the mirror setting, and test egress with curl -I"
}

# get NAME: downloads the file that DOWNLOADS lists as NAME, verifies its checksum, and prints its local path. If the
# mirror is a local folder, nothing is downloaded.
get() {
  local path expected seen file
  path=$(download "$1")
  expected=$(checksum "$1")
  [[ -n $expected ]] || fail "no checksum for $path" "the file is not listed in SHA256SUMS" \
    "add the file to SHA256SUMS of the mirror"
  if [[ $MIRROR == file://* ]]; then
    file=${MIRROR#file://}/$path
  else
    file=$fetched/$path
    mkdir -p "${file%/*}"
    [[ -e $file && $(sha256 "$file") == "$expected" ]] || fetch "${MIRROR:-https:/}/$path" "$file"
  fi
  seen=$(sha256 "$file")
  [[ $seen == "$expected" ]] ||
    fail "$path has checksum $seen, not $expected" \
      "the file was changed in transit or at its source" "check the mirror and the proxy"
  echo "$file"
}

# sha256 FILE: prints the checksum. Uses openssl, which is several times faster than sha256sum on CPUs with SHA
# extensions.
sha256() {
  openssl dgst -sha256 -r "$1" | cut -d' ' -f1
}

# claim NAME...: marks these binaries as installed by pulumi-kubeadm. Mark a binary before installing it, because
# resetting the machine removes only marked binaries.
claim() {
  local name
  for name in "$@"; do
    [[ -e /usr/local/lib/pulumi-kubeadm/$name ]] || install -D --mode 0644 /dev/null "/usr/local/lib/pulumi-kubeadm/$name"
  done
}

# place NAME FILE: installs the binary NAME as FILE. FILE is a symlink into the mirror if MIRROR_STAYS is true, and a
# copy otherwise.
place() {
  local file
  file=$(get "$1")
  if [[ $MIRROR_STAYS == true ]]; then
    ln --symbolic --force "$file" "$2"
  else
    # Replace the file atomically, because another step may be running it.
    install -D --mode 0755 "$file" "$2.new"
    mv "$2.new" "$2"
  fi
}

unpack() {
  local file
  file=$(get "$1")
  mkdir -p "$2"
  tar --extract --file "$file" --directory "$2" --no-same-owner
}

clear_fetched() {
  rm --recursive --force "$fetched"
}
