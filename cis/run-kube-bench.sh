#!/usr/bin/env bash
# Runs kube-bench from its archive, prints its results as JSON, and takes it off the machine again.
: "${ARCHIVE:?}" "${BENCHMARK:?}" "${TARGETS:?}"

main() {
  # Where programs may run also on systems that allow none in /tmp.
  folder=$(mktemp --directory "$ARCHIVE.XXXXXX")
  trap 'rm --recursive --force "$folder" "$ARCHIVE"' EXIT
  cd "$folder" || exit
  phase "running kube-bench" >/dev/null
  { tar --extract --gzip --no-same-owner --file "$ARCHIVE" && [[ -d cfg/$BENCHMARK ]] && ./kube-bench version >/dev/null; } ||
    fail "the archive has no kube-bench for $(uname -m) with cfg/$BENCHMARK" "it is of another architecture, or of an older release" \
      "take the archive that docs/tasks/hardening.md names"
  HOME=$folder ./kube-bench run --config-dir cfg --benchmark "$BENCHMARK" --targets "$TARGETS" --json
}

main "$@" </dev/null
