#!/usr/bin/env bash
# Functions that compile the Go modules in modules/. The build scripts source this file.

# shellcheck source=offline/steps.sh
source "$(dirname "${BASH_SOURCE[0]}")/steps.sh"
modules=$here/modules
# All modules use the same Go build tags and compiler flags, so that shared packages are compiled once. A build that
# passes its own -tags must include these too. disable_grpc_modules omits the gRPC support of Google's storage client,
# which nothing here uses.
tags=netgo,osusergo,disable_grpc_modules
# -dwarf=false skips debug information, since the binaries are stripped anyway. -c=1 gives each compiler process one
# thread, since Go already runs one process per core.
export GOFLAGS="-trimpath -buildvcs=false -tags=$tags '-gcflags=all=-dwarf=false -c=1'"
export GOTOOLCHAIN=${GOTOOLCHAIN:-local} GOWORK=off CGO_ENABLED=0
# Turn off garbage collection in each Go compiler process until it reaches this memory limit.
export GOGC=off GOMEMLIMIT=1GiB
declare -A product_of=()

ensure_go() {
  local found oldest=1.26.8
  found=$(go env GOVERSION 2>/dev/null) || found=none
  [[ $found == go* && $(printf '%s\n' "go$oldest" "$found" | sort --version-sort | head -n 1) == "go$oldest" ]] ||
    fail "Go $oldest or newer is needed for the offline build; found: $found. Install it from your" \
      "distribution or from https://go.dev/doc/install, and check that \"go version\" shows it."
}

# go_step TITLE MODULE ARGUMENT...: runs `go build ARGUMENT...` in modules/MODULE, unless the result is cached. Sets
# product_of[MODULE] to the folder that holds the binaries. Prefix the call with CGO_ENABLED=1 to use the C compiler.
go_step() {
  local module=$2 key
  key=$({ printf '%s\n' "$CGO_ENABLED" "$(go env GOARCH)" "${@:3}" && sums_of "$modules/$module"; } | sha256sum)
  product_of[$module]=$products/$module-${key:0:12}
  step "$1" "${product_of[$module]}" compile "$1" "$modules/$module" "${@:3}"
}

# compile TITLE FOLDER ARGUMENT...: runs `go build`, and reports its progress by counting the compiled packages.
compile() {
  local title=$1 out=$PWD packages patched
  cd "$2" || return
  patched=$(patched_source "$out.source") || return
  set -- "$1" "$2" ${patched:+"$patched"} "${@:3}"
  packages=$(go list -deps -f '{{if .Stale}}{{.ImportPath}}{{end}}' "${@:3}")
  go build -o "$out/" -v "${@:3}" 2>&1 | show_packages "$title" "$(basename "${out%-*}")" "$packages"
  rm -rf "$out.source"
}

# patched_source FOLDER: applies this Go module's .patch file, if any, to a copy of the upstream source in FOLDER.
# Prints a -modfile flag for `go build`. The flag selects a go.mod whose `replace` directive points to the patched copy.
patched_source() {
  local patch project source
  patch=$(compgen -G "$PWD/*.patch") || return 0
  project=$(go list -e -find -f '{{.Module.Path}}' tool) &&
    go mod download "$project" &&
    source=$(go list -m -f '{{.Dir}}' "$project") &&
    mkdir "$1" &&
    cp --recursive --no-preserve=mode "$source" "$1/patched" &&
    git -C "$1/patched" apply "$patch" &&
    cp go.mod go.sum "$1" &&
    go mod edit -replace "$project=$1/patched" "$1/go.mod" &&
    echo "-modfile=$1/go.mod"
}

# show_packages TITLE TASK PACKAGES: reports build progress, such as "TITLE (12 of 300 packages)".
# Reads the output of `go build -v` from stdin and prints it unchanged.
# TASK is the task name to pass to `progress`. PACKAGES lists the packages to compile, one per line.
show_packages() {
  local line count compiled=0
  count=$(wc --lines <<<"$3")
  while IFS= read -r line; do
    printf '%s\n' "$line"
    if [[ $line != *" "* ]] && ((compiled < count)); then
      compiled=$((compiled + 1))
      progress "$2" $((compiled * 97 / count)) "$1 ($compiled of $count packages)"
    fi
  done
}

# Prints the checksum of each file in these folders, with relative paths, so that the checkout's location does not matter.
sums_of() {
  local folder
  for folder in "$@"; do
    (cd "$folder" && find . -type f | LC_ALL=C sort | xargs sha256sum)
  done
}

# version_flags VERSION: the linker flags that set the version of Kubernetes binaries.
version_flags() {
  local package field
  for package in k8s.io/component-base/version k8s.io/client-go/pkg/version; do
    for field in "Version=v$1" Major=1 "Minor=$(cut -d . -f 2 <<<"$1")" TreeState=clean Commit=unknown; do
      printf ' -X %s' "$package.git$field"
    done
  done
}

# source_of MODULE@VERSION: downloads a Go module and prints its folder.
source_of() {
  (cd / && go mod download "$1" && go list -m -f '{{.Dir}}' "$1")
}
