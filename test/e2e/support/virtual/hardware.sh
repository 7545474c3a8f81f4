#!/usr/bin/env bash
# Creates a virtual machine's disks in the current folder, and its tap interface. Arguments: IMAGE CACHE NETWORK TAP.
set -o errexit -o nounset -o pipefail

readonly image=$1 cache=$2 network=$3 tap=$4

qemu-img create -q -f qcow2 -F raw -b "$image/disk" disk

# The files that docs/closed-networks.md tells users to copy.
files=$(mktemp --directory --tmpdir="$cache")
trap 'rm --recursive --force "$files"' EXIT
cp --archive --link "$cache"/mirror/{SHA256SUMS,dl.k8s.io,github.com,images} "$files"
# Pre-unpacked images: an emulated machine takes minutes to unpack each one.
cp --archive --link "$(readlink -f "$cache/mirror/containerd")" "$files/containerd"
cp "$(dirname "$0")/../../../../scripts/machine-image/preload-images.sh" "$files"
mkfs.ext4 -q -L mirror -d "$files" mirror 10G

id=$(docker network inspect --format '{{.Id}}' "$network")
[[ -e /sys/class/net/$tap ]] || ip tuntap add "$tap" mode tap
ip link set "$tap" master "br-${id:0:12}" up
