#!/usr/bin/env bash
# Makes the Go modules in modules/ use the same version of each shared dependency, so that it is compiled only once.
# The newest required version wins. With --check, only lists the outdated dependencies.
# Modules listed in unaligned.txt are ignored.
set -o errexit -o nounset -o pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/modules"
export LC_ALL=C GOTOOLCHAIN=${GOTOOLCHAIN:-local} GOWORK=off GOFLAGS=-mod=mod
# Modules that only some users build. They are ignored when picking the newest version of a dependency, so that changing
# one does not make everyone recompile the other modules.
optional='^(pulumi-kubernetes$|local-path-|metallb-|gateway-conformance-)'

main() {
  local older before="" module
  while older=$(older_requirements) && [[ -n $older ]]; do
    if [[ ${1:-} == --check || $older == "$before" ]]; then
      printf 'dependencies that are older than in another module:\n%s\n' "$older" >&2
      return 1
    fi
    before=$older
    for module in $(cut --delimiter ' ' --fields 1 <<<"$older" | uniq); do
      raise "$module" "$(sed --quiet "s/^$module /-require=/p" <<<"$older")"
    done
  done
}

# raise MODULE FLAGS: upgrades a module's dependencies. FLAGS are `go mod edit` flags, such as -require=PATH@VERSION.
raise() (
  cd "$1"
  # shellcheck disable=SC2086 # a flag for each word
  go mod edit $2
  # -e ignores errors, because some test-only dependencies cannot be downloaded.
  go mod tidy -e
)

# Prints "FOLDER DEPENDENCY@VERSION" for each outdated dependency in modules/FOLDER/go.mod.
# VERSION is the newest version that any module requires, not counting the modules that match $optional above.
older_requirements() {
  lines_of require |
    awk 'FILENAME != "-" { ignored[$1]; next } !($1 in ignored)' ../unaligned.txt - |
    sed 's/ \(v[0-9.]*\)-/ \1~/' | # sorts pre-releases before their release
    sort --key 2,2 --key 3,3rV |
    awk -v optional="$optional" '$2 != path { path = $2; newest = "" }
      newest == "" { if ($1 ~ optional) next; newest = $3 }
      $3 != newest { version = newest; sub("~", "-", version); print $1, path "@" version }' |
    awk 'FILENAME != "-" { kept[$1] = kept[$1] " " $2; next }
      { count = split(kept[$1], starts); for (i = 1; i <= count; i++) if (index($2, starts[i]) == 1) next; print }' \
      <(kept_versions) - | sort
}

# Prints the dependencies that must not be upgraded, as lines of "MODULE_FOLDER DEPENDENCY_PREFIX".
kept_versions() {
  # Never upgrade the program being built (`tool` in go.mod). Print its prefix, such as k8s.io/ or github.com/cilium/.
  lines_of tool | sed --regexp-extended 's#^([^ ]+ (github\.com/)?[^/]+/).*#\1#'
  # Skip the versions that go.mod excludes.
  lines_of exclude | sed --regexp-extended 's#^([^ ]+ [^ ]+) ([^ ]+).*#\1@\2#'
}

# lines_of DIRECTIVE: prints that directive's lines of each go.mod, prefixed with the module's folder.
lines_of() {
  awk -v directive="$1" '
    FNR == 1 { block = "" }
    $1 == ")" { block = "" }
    block == directive || (block == "" && $1 == directive && $2 != "(") {
      sub("^[ \t]*(" directive " )?", ""); split(FILENAME, folders, "/"); print folders[2], $0
    }
    $2 == "(" { block = $1 }' ./*/go.mod
}

main "$@"
