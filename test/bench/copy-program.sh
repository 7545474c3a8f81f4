#!/usr/bin/env bash
# copy-program.sh FOLDER [COMMIT]: copies a commit, or else the working tree, and links this checkout's node_modules.
set -o errexit -o nounset -o pipefail

project=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)

if [[ -n ${2:-} ]]; then
  git -C "$project" archive --end-of-options "$2"
else
  tar --create --directory "$project" --exclude ./node_modules --exclude ./.git --exclude ./.state .
fi | tar --extract --no-same-owner --directory "$1"
ln --symbolic "$project/node_modules" "$1/"
