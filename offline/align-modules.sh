#!/usr/bin/env bash
# Makes the Go modules in modules/ use the same version of each shared dependency, so that it is compiled only once.
# The newest required version wins. With --check, only lists the outdated dependencies.
# Modules that match $optional receive upgrades, but never cause upgrades in other modules. Changing an optional module
# therefore never makes `npm start` recompile the others. Modules listed in unaligned.txt are ignored.
set -o errexit -o nounset -o pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/modules"
export LC_ALL=C GOTOOLCHAIN=${GOTOOLCHAIN:-local} GOWORK=off GOFLAGS=-mod=mod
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

# raise MODULE FLAGS: upgrades requirements with these `go mod edit` flags. `tidy -e` ignores errors, because the tests
# of dependencies import modules that the Go proxy does not serve.
raise() (
  cd "$1"
  # shellcheck disable=SC2086 # a flag for each word
  go mod edit $2
  go mod tidy -e
)

# Prints "MODULE PATH@VERSION" for each outdated requirement. VERSION is the newer one that another module requires.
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

# Prints the upgrades to skip as "MODULE PREFIX" lines, where PREFIX matches the start of a dependency's PATH@VERSION.
# A module never upgrades the program that it builds (`tool` in go.mod), and never upgrades to a version in `exclude`.
kept_versions() {
  lines_of tool | sed --regexp-extended 's#^([^ ]+ (github\.com/)?[^/]+/).*#\1#'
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
