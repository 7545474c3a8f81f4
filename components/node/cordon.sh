#!/usr/bin/env bash
# Drains a node for work on its machine that is no part of an update, or lets it take pods again.
: "${DO:?}" "${REASON:?}"

main() {
  one_at_a_time
  wait_for_api
  if [[ $DO == drain ]]; then
    empty_node "$REASON"
  else
    take_pods_again
  fi
}

main "$@" </dev/null
