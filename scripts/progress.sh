#!/usr/bin/env bash
# Functions that report progress. If the pulumi-kubeadm CLI started the script, each task writes to its own file in the
# folder $PROGRESS, and cli/setup/progress.ts shows the total. Otherwise progress is printed to stderr.

# Maps each task to the time ($SECONDS) of its last progress message.
declare -gA printed_at=()

# progress TASK PERCENT [ACTIVITY]: reports a task's progress. If that cannot be measured, pass "by-time" as PERCENT.
progress() {
  if [[ -n ${PROGRESS:-} ]]; then
    printf '%s %s\n' "$2" "${3:-}" >"$PROGRESS/$1"
  elif [[ -n ${3:-} ]] && ((SECONDS - ${printed_at[$1]:--60} >= 60)); then
    printed_at[$1]=$SECONDS
    printf '%s\n' "$3" >&"${progress_output:-2}"
  fi
}

# planned TASK...: in a dry run (ONLY_PLAN is set), prints the task names and exits. Otherwise does nothing.
planned() {
  [[ -z ${ONLY_PLAN:-} ]] || {
    (($# == 0)) || printf '%s\n' "$@"
    exit 0
  }
}

# say MESSAGE: erases the CLI's progress line, if one is shown, then prints MESSAGE on stderr.
say() {
  [[ -z ${PROGRESS:-} || ! -t 2 || ${TERM:-dumb} == dumb || -n ${CI:-} ]] || printf '\r\e[K' >&2
  printf '%s\n' "$*" >&2
}
