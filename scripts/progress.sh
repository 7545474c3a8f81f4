#!/usr/bin/env bash
# Functions that report progress. Under the CLI, each task writes to its own file in the folder $PROGRESS, and
# cli/setup/progress.ts shows the total. Without the CLI, progress is printed to stderr.

# Maps each task to the value of $SECONDS when its last line was printed.
declare -gA printed_at=()

# progress TASK PERCENT [ACTIVITY]: PERCENT is "by-time" for a task that cannot measure its progress.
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

# say MESSAGE: prints a line on stderr, in place of the CLI's progress line.
say() {
  [[ -z ${PROGRESS:-} || ! -t 2 || ${TERM:-dumb} == dumb || -n ${CI:-} ]] || printf '\r\e[K' >&2
  printf '%s\n' "$*" >&2
}
