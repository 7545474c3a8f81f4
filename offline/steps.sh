#!/usr/bin/env bash
# These functions run build steps in parallel, cache the results and write one log per step.

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=scripts/cache.sh
source "$here/../scripts/cache.sh"
# shellcheck source=scripts/progress.sh
source "$here/../scripts/progress.sh"
products=$CACHE/offline/products
logs=$CACHE/offline/logs
step_jobs=2
declare -A running=()

fail() {
  say "$@"
  exit 1
}

# Takes the cache lock, and removes the leftovers of an interrupted build.
begin_steps() {
  [[ -z ${ONLY_PLAN:-} ]] || return 0
  # Save the original stderr for progress messages, because each build step's stderr is redirected to a log file.
  # shellcheck disable=SC2034 # Read by `progress`.
  exec {progress_output}>&2
  mkdir -p "$products" "$logs"
  lock_cache
  rm -rf "$products"/*.unfinished.*
  trap stop_steps EXIT
}

# need_packages PACKAGE...: installs the Debian packages that the steps use.
need_packages() {
  [[ -n ${ONLY_PLAN:-} ]] || "$here/../scripts/install-packages.sh" "$@" >&2
}

# step TITLE PRODUCT COMMAND...: starts a background job that builds the folder PRODUCT, unless PRODUCT exists.
# COMMAND runs in a temporary folder, which is renamed to PRODUCT on success.
step() {
  local title=$1 product=$2 log work
  work=$(basename "${product%-*}")
  if [[ -d $product ]]; then
    progress "$work" 100
    return
  elif [[ -n ${ONLY_PLAN:-} ]]; then
    echo "$work"
    return
  fi
  while ((${#running[@]} >= step_jobs)); do
    wait_for_step
  done
  log=$logs/$(basename "$product").log
  progress "$work" by-time "$title"
  set -o monitor # a process group for each step, so that stop_steps kills its children too
  fill "$product" "${@:3}" >"$log" 2>&1 9>&- </dev/null &
  set +o monitor
  running[$!]="$SECONDS $work $log $title"
}

fill() {
  local product=$1 unfinished
  unfinished=$(mktemp -d "$product.unfinished.XXXXXX")
  chmod 0755 "$unfinished"
  cd "$unfinished" || return
  "${@:2}"
  mv --no-target-directory "$unfinished" "$product"
}

wait_for_step() {
  local pid status=0 started work log title
  wait -n -p pid "${!running[@]}" || status=$?
  read -r started work log title <<<"${running[$pid]}"
  unset "running[$pid]"
  if ((status != 0)); then
    say "$title: failed after $((SECONDS - started)) s: $(cause_of "$log")"
    tail -n 15 "$log" | sed 's/^/    /' >&2
    fail "    The whole log: $log. Finished steps are kept; run the same command again to resume."
  fi
  progress "$work" 100
}

wait_for_steps() {
  # A dry run (ONLY_PLAN) lists only the slow build steps, so it exits here, before the quick packaging steps.
  [[ -z ${ONLY_PLAN:-} ]] || exit 0
  while ((${#running[@]} > 0)); do
    wait_for_step
  done
}

stop_steps() {
  local pid
  for pid in "${!running[@]}"; do
    kill -- "-$pid" 2>/dev/null || true
  done
}

# Prints the likely cause of a failed step, judging by its log.
cause_of() {
  local pattern sentence
  while IFS='|' read -r pattern sentence; do
    if grep --quiet --ignore-case --extended-regexp "${pattern//;/|}" "$1"; then
      printf '%s' "$sentence"
      return
    fi
  done <<'CAUSES'
requires go >=|this module needs a newer Go: install the version named below, or select it with GOTOOLCHAIN
403 Forbidden|the Go module proxy refused a module (403), and a retry will not help: pin another version of the module named below
no space left|the disk is full: 15 GB are needed for Go's caches and the build results
signal: killed;cannot allocate memory|memory ran out: 4 GB are needed
checksum mismatch;SECURITY ERROR|a module does not match its checksum in go.sum
no such host;dial tcp;i/o timeout;could not resolve;could not connect|a package registry cannot be reached
CAUSES
  printf 'see the last lines of its log'
}

as_root() {
  if [[ $(id -u) == 0 ]]; then "$@"; else sudo -n "$@"; fi
}
