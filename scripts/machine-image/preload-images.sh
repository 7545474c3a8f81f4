#!/usr/bin/env bash
# Usage: preload-images.sh FROM TO
# Fills the empty containerd image store TO from the store FROM. Copies only the databases, and symlinks the image data.
set -o errexit -o nounset -o pipefail

from=$(readlink -f "$1")
to=$2
snapshots=io.containerd.snapshotter.v1.overlayfs
mkdir -p "$to/$snapshots/snapshots"
cp "$from/$snapshots/metadata.db" "$to/$snapshots/"
for snapshot in "$from/$snapshots/snapshots"/*; do
  mkdir -p "$to/$snapshots/snapshots/${snapshot##*/}/work"
  ln -s "$snapshot/fs" "$to/$snapshots/snapshots/${snapshot##*/}/fs"
done
mkdir -p "$to/io.containerd.content.v1.content/ingest"
cp -as "$from/io.containerd.content.v1.content/blobs" "$to/io.containerd.content.v1.content/"
# Copy the metadata database last: once it exists, containerd and preload-images.service treat the store as complete.
cp -a "$from/io.containerd.metadata.v1.bolt" "$to/"
