#!/usr/bin/env bash
# ask-cluster.sh FOLDER ARGUMENT...: runs the main.ts of a folder with the stack's outputs on its stdin, the files that open the
# machines, and a way to the API. Installs nothing.
set -o errexit -o nounset -o pipefail
# shellcheck source=scripts/environment.sh
source "$(dirname "${BASH_SOURCE[0]}")/environment.sh"
# shellcheck source=scripts/tunnel.sh
source "$scripts/tunnel.sh"

main() {
  # Not the command tsx, which kills a program that does not react to Ctrl-C within milliseconds.
  local loader=$project/node_modules/tsx/dist/loader.mjs
  local outputs program=(node --import "$loader" "$project/$1/main.ts" "$STACK" "${@:2}")
  if [[ ! -e $loader ]]; then
    refuse "the packages of package-lock.json are not installed; run npm ci"
  fi
  if [[ " $* " == *" --help "* ]]; then
    "${program[@]}" </dev/null
    return
  fi
  use_cluster
  # The tunnel takes the key and the host keys that are among the files.
  outputs=$(write_files) || true
  open_tunnel "$outputs" || api_server=(--cut-off)
  printf '%s' "$outputs" | "${program[@]}" "${api_server[@]}"
}

# Also what use_cluster refuses was not learnt.
refuse() {
  printf '%s\n' "$*" >&2
  exit 2
}

main "$@"
