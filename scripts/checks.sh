#!/usr/bin/env bash
# Sourced: all that can be known is checked before anything is installed, downloaded or built for a stack.

# shellcheck source=scripts/environment.sh
source "$(dirname "${BASH_SOURCE[0]}")/environment.sh"
# shellcheck source=scripts/run-program.sh
source "$scripts/run-program.sh"
# shellcheck source=scripts/work.sh
source "$scripts/work.sh"

# check_first PLAN: names all problems at once, those of the plan among them.
check_first() {
  local known="" findings problems work
  mapfile -t work < <(work_of "$1")
  if has_own_backend || is_kept_here; then
    known=known
  fi
  findings=$(
    { backend_problem; passphrase_problem; } | sed 's/^/problem /'
    { grep "^problem " <<<"$1" || true; } | sort --unique | while read -r _ words; do
      echo "problem $PULUMI_KUBEADM_SOURCE, ${source_reason:?}: $words"
    done
    run_program scripts/checks/main.ts "$STACK" "$known" "$CACHE" "$(cost_of 2 "${work[@]}")"
    if [[ $(configured platform local) == local ]]; then
      docker_problem | sed 's/^/problem /'
      [[ -n $(configured localSshPort "") ]] || route_problem | sed 's/^/problem /'
    fi
  )
  problems=$(sed --quiet 's/^problem /  /p' <<<"$findings")
  [[ -z $problems ]] || refuse "stack $STACK cannot be started, and nothing was changed:"$'\n'"$problems"
  sed --quiet 's/^note /note: /p' <<<"$findings" >&2
}

# Prints why pulumi could not encrypt the stack's secrets. At a terminal it asks for the passphrase of a stack that is there.
passphrase_problem() {
  local file=${PULUMI_CONFIG_PASSPHRASE_FILE:-} given=$project/Pulumi.$STACK.yaml
  if [[ -n ${PULUMI_CONFIG_PASSPHRASE+set} ]]; then
    return
  elif [[ -n $file ]]; then
    [[ -r $file ]] || echo "PULUMI_CONFIG_PASSPHRASE_FILE is $file, which cannot be read"
  elif has_own_backend && ! grep --quiet '^secretsprovider: .*://' "$given"; then
    if grep --quiet '^encryptionsalt:' "$given"; then
      [[ -t 0 && -t 1 ]] && return
    elif [[ $(backend_of_user) != @(file|s3|gs|azblob|postgres)://* ]]; then
      return
    fi
    echo "the stack's secrets take a passphrase; set PULUMI_CONFIG_PASSPHRASE_FILE or PULUMI_CONFIG_PASSPHRASE"
  fi
}
