#!/usr/bin/env bash
# Builds the Docker image that the machines of a local cluster run.
# Also unpacks the pods' images into a containerd data folder, the "image store", which all machines share.
# Skips what is up to date.
set -o errexit -o nounset -o pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=scripts/cache.sh
source "$here/cache.sh"
# shellcheck source=scripts/progress.sh
source "$here/progress.sh"
readonly image=pulumi-kubeadm/machine:bookworm
readonly source_folder=$here/machine-image mirror=$CACHE/mirror

main() {
  local key
  key=$(cat "$source_folder"/* | sha256sum | cut -c1-16)
  [[ -z ${ONLY_PLAN:-} ]] || plan "$key"
  if [[ $(key_of_image) != "$key" ]]; then
    build_image "$key"
    progress machine 100
  fi
  if [[ $(readlink "$mirror/containerd") != "$(store_name)" ]]; then
    lock_cache
    use_store "$(store_name)"
    progress store 100
  fi
}

# Prints what is left to build, and exits: `machine` for the Docker image, `store` for the containerd data folder.
# If Docker is stopped, assumes that the Docker image exists if the folder does, because the folder is built last.
plan() {
  [[ -e $mirror/containerd ]] || planned machine store
  ! docker info >/dev/null 2>&1 || [[ $(key_of_image) == "$1" ]] || planned machine
  planned
}

key_of_image() {
  docker image inspect --format '{{index .Config.Labels "key"}}' "$image" 2>/dev/null
}

# Prints the folder name for containerd's unpacked images. The name changes whenever the downloaded images change.
store_name() {
  echo "containerd-$(list_images | sha256sum | cut -c1-16)"
}

list_images() {
  awk '$2 ~ "^images/"' "$mirror/SHA256SUMS" | LC_ALL=C sort
}

# use_store NAME: makes new machines use the containerd data folder NAME, by updating a symlink.
# Creates the folder if it is missing. Running machines keep their old folder.
use_store() {
  [[ -d $mirror/$1 ]] || fill_store "$1"
  ln --symbolic --force --no-dereference "$1" "$mirror/containerd.new"
  mv --no-target-directory "$mirror/containerd.new" "$mirror/containerd"
}

build_image() {
  progress machine by-time "building the machine image (Debian with systemd and sshd)"
  local base=pulumi-kubeadm/base:bookworm packages origin=""
  packages=$(paste --serial --delimiters , "$source_folder/packages")
  if [[ ${PULUMI_KUBEADM_SOURCE:-online} == online ]]; then
    origin=" from debian:bookworm-slim (Docker Hub) and Debian's packages"
    docker_build --tag "$base" - <<DOCKERFILE
FROM debian:bookworm-slim
RUN apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends ${packages//,/ } \
 && rm -rf /var/lib/apt/lists/*
DOCKERFILE
  else
    "$here/install-packages.sh" mmdebstrap
    mmdebstrap --quiet --variant=minbase --include="$packages" bookworm - | docker import - "$base" >/dev/null
  fi
  docker_build --build-arg "BASE=$base" --label "key=$1" --tag "$image" "$source_folder"
}

# docker_build ARGUMENT...: runs `docker build` with the default builder, since other buildx builders may not see the
# local base image. Passes on the proxy variables, which build containers do not inherit. Shows the output only on
# failure, to hide Docker's warning about a missing buildx.
docker_build() {
  local name output proxies=() loopback='^([a-z]+://)?([^@]*@)?(127\.|localhost|\[::1\])'
  for name in {http,https,no}_proxy {HTTP,HTTPS,NO}_PROXY; do
    [[ -z ${!name:-} ]] || proxies+=(--build-arg "$name")
    # If the proxy listens on localhost, build in the host's network, since a container could not reach it otherwise.
    [[ $name == [nN]* || ! ${!name:-} =~ $loopback ]] || proxies+=(--network=host)
  done
  output=$(BUILDX_BUILDER=default docker build --quiet "${proxies[@]}" "$@" 2>&1) || {
    say "$output"
    say "the machine image could not be built${origin:-}; fix the error above, then run the same command again"
    return 1
  }
}

# fill_store NAME: creates the containerd data folder NAME, and imports all downloaded images into it.
# Files are hard-linked from the current folder. Databases are copied, because containerd changes them in place.
fill_store() {
  progress store by-time "unpacking container images for all machines to share"
  docker run --rm --entrypoint /bin/bash --cap-add SYS_ADMIN --security-opt seccomp=unconfined \
    --security-opt apparmor=unconfined --security-opt label=disable --tmpfs /run --volume "$mirror:/opt/mirror" --interactive "$image" \
    -s "$1" "$(list_images)" <<'SCRIPT'
set -o errexit -o nounset -o pipefail
export CONTAINERD_SUPPRESS_DEPRECATION_WARNINGS=1
cd /opt/mirror
rm -rf containerd-*.part
store=/opt/mirror/$1.part
# Start from a clone of the current data folder, so that only the new images need importing.
if [[ -e containerd/images ]]; then
  cp --archive --link "$(readlink -f containerd)" "$store"
  find "$store" -maxdepth 2 -name '*.db' -exec cp --archive {} {}.copy \; -exec mv {}.copy {} \;
else
  install -D /dev/null "$store/images"
fi
printf '%s\n' github.com/containerd/containerd/releases/download/*/containerd-*.tar.gz | sort --version-sort | tail -n 1 |
  xargs tar --directory /usr/local --extract --file
containerd --root "$store" --log-level error &
for _ in {1..100}; do [[ -S /run/containerd/containerd.sock ]] && break; sleep 0.1; done
# Do not pass --all-platforms to `ctr images import`, because archives from Docker 29 list platforms that they lack.
LC_ALL=C comm -13 "$store/images" - <<<"$2" | while read -r _ archive; do
  ctr --namespace k8s.io images import "$archive" </dev/null >/dev/null
done
kill %1
wait %1 || true
cat >"$store/images.new" <<<"$2"
mv "$store/images.new" "$store/images"
mv "$store" "/opt/mirror/$1"
SCRIPT
  [[ -d $mirror/$1 ]]
}

main "$@"
