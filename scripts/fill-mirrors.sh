#!/usr/bin/env bash
# Fills and checks the web server and the registries that the stack names. Takes the options of mirror/options.ts.
set -o errexit -o nounset -o pipefail
# shellcheck source=scripts/prepare.sh
source "$(dirname "${BASH_SOURCE[0]}")/prepare.sh"

main() {
  local config=""
  "$scripts/install-node-modules.sh"
  if [[ " $* " != *" --help "* ]]; then
    need_stack_file
    # Not from the stack's mirror, which may be empty.
    use_ready_toolchain || { online_or_offline && use_toolchain; }
    use_backend
    ensure_stack find
    config=$(on_stack config --json --show-secrets "${config_flags[@]}")
  fi
  "$project/node_modules/.bin/tsx" "$project/mirror/main.ts" "$STACK" "$@" < <(printf '%s' "$config")
}

main "$@"
