#!/usr/bin/env bash
# fill-sites.sh FOLDER PULUMI_VERSION: lays out the builds of offline/ as the vendors publish them: archives of the
# Pulumi CLI and its plugins, release files with checksums in each publisher's format, and images in a registry.
set -o errexit -o nounset -o pipefail

project=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../../.." && pwd)
# shellcheck source=scripts/cache.sh
source "$project/scripts/cache.sh"
readonly folder=$1 pulumi_version=$2 mirror=$CACHE/mirror
readonly registry=127.0.0.1:5000

main() {
  local bin
  "$project/scripts/install-packages.sh" dnsmasq-base docker-registry mmdebstrap skopeo slirp4netns
  certificates
  bin=$("$project/offline/build-toolchain.sh")
  pulumi_release "$bin"
  plugins "$(dirname "$bin")/plugins"
  # The addons of Pulumi.dev.yaml.
  "$project/offline/build-addon.sh" traefik local-path >/dev/null
  release_files
  images
}

# Creates two certificates for all sites: one signed by the CA, and one self-signed and untrusted.
certificates() {
  local names
  names=$(sed 's/^/DNS:/' "$folder/sites" | paste --serial --delimiters ,)
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30 -subj "/CN=stand-in CA" \
    -keyout "$folder/ca.key" -out "$folder/ca.pem" 2>/dev/null
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30 -subj "/CN=sites" -addext "subjectAltName=$names" \
    -addext basicConstraints=critical,CA:FALSE -CA "$folder/ca.pem" -CAkey "$folder/ca.key" -keyout "$folder/sites.key" -out "$folder/sites.pem" 2>/dev/null
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30 -subj "/CN=nobody" -addext "subjectAltName=$names" \
    -keyout "$folder/nobody.key" -out "$folder/nobody.pem" 2>/dev/null
}

pulumi_release() {
  local site=$folder/get.pulumi.com/releases/sdk archive=pulumi-v$pulumi_version-linux-x64.tar.gz
  mkdir -p "$site"
  tar --create --directory "$1" --transform 's,^\.,pulumi,' . | gzip -1 >"$site/$archive"
  (cd "$site" && sha256sum "$archive" >"pulumi-$pulumi_version-checksums.txt")
}

plugins() {
  local plugin name version site
  for plugin in "$1"/resource-*/; do
    plugin=$(basename "$plugin")
    name=${plugin#resource-} version=${plugin##*-v}
    name=${name%-v*}
    site=$folder/github.com/pulumi/pulumi-$name/releases/download/v$version
    mkdir -p "$site"
    tar --create --dereference --directory "$1/$plugin" "pulumi-resource-$name" |
      gzip -1 >"$site/pulumi-resource-$name-v$version-linux-amd64.tar.gz"
  done
}

release_files() {
  local file sums
  (cd "$mirror" && find dl.k8s.io github.com raw.githubusercontent.com -type f) | while read -r file; do
    mkdir -p "$folder/${file%/*}"
    ln --force "$mirror/$file" "$folder/$file" 2>/dev/null || cp "$mirror/$file" "$folder/$file"
    sums=$(cd "$mirror/${file%/*}" && sha256sum "${file##*/}")
    case $file in
    # The bare sum, without a newline.
    dl.k8s.io/*) printf '%s' "${sums%% *}" >"$folder/$file.sha256" ;;
    */cni-plugins-*) echo "$sums" >"$folder/$file.sha256" ;;
    */containerd-*) echo "$sums" >"$folder/$file.sha256sum" ;;
    */runc.*) echo "$sums" >"$folder/${file%/*}/runc.sha256sum" ;;
    */etcd-*) echo "$sums" >"$folder/${file%/*}/SHA256SUMS" ;;
    esac
  done
  mkdir -p "$folder/dl.k8s.io/release"
  echo v1.37.1 >"$folder/dl.k8s.io/release/stable.txt"
}

images() {
  local file name
  printf 'version: 0.1\nstorage: {filesystem: {rootdirectory: %s/registry}}\nhttp: {addr: %s}\n' "$folder" "$registry" >"$folder/registry.yml"
  docker-registry serve "$folder/registry.yml" >"$folder/registry.log" 2>&1 &
  pid=$!
  until curl --silent --output /dev/null "http://$registry/v2/"; do sleep 0.1; done
  trap 'kill "$pid"' EXIT
  (cd "$mirror/images" && find . -name '*.tar' -printf '%P\n') | while read -r file; do
    name=${file#*/}
    # skopeo would cut the archive's path at the first colon.
    ln --symbolic --force "$mirror/images/$file" "$folder/image.tar"
    push "docker-archive:$folder/image.tar" "${name%.tar}"
  done
  # An image that no mirror has, so nodes must pull it.
  skopeo copy --quiet --insecure-policy --{src,dest}-tls-verify=false "docker://$registry/library/"{busybox:1.37.0,web:latest}
  mmdebstrap --quiet --variant=minbase bookworm "$folder/debian.tar"
  push "tarball:$folder/debian.tar" library/debian:bookworm-slim
  rm "$folder/debian.tar" "$folder/image.tar"
}

push() {
  skopeo copy --quiet --insecure-policy --dest-tls-verify=false "$1" "docker://$registry/$2"
}

main
