#!/usr/bin/env bash
# Unpacks and runs kube-bench, prints the results as JSON, then removes kube-bench from the machine.
: "${ARCHIVE:?}" "${BENCHMARK:?}" "${TARGETS:?}"

main() {
  # Unpack next to the archive, because /tmp may be mounted noexec.
  folder=$(mktemp --directory "$ARCHIVE.XXXXXX")
  trap 'rm --recursive --force "$folder" "$ARCHIVE"' EXIT
  cd "$folder" || exit
  phase "running kube-bench" >/dev/null
  { tar --extract --gzip --no-same-owner --file "$ARCHIVE" && [[ -d cfg/$BENCHMARK ]] && ./kube-bench version >/dev/null; } ||
    fail "the archive has no kube-bench for $(uname -m), or lacks cfg/$BENCHMARK" "the archive is for another architecture, or is an older release" \
      "use the archive that docs/tasks/hardening.md names"
  HOME=$folder ./kube-bench run --config-dir cfg --benchmark "$BENCHMARK" --targets "$TARGETS" --json
}

main "$@" </dev/null
