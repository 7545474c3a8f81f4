#!/usr/bin/env bash
# Functions that extract a program from a pinned conda-forge package. The build scripts source this file.
# shellcheck disable=SC2154 # Variables of go.sh and of the build.

# conda_step PROGRAM PACKAGE=VERSION=BUILD SHA256: extracts PROGRAM from a conda-forge package into a cache folder.
# Callers find that folder's path in ${product_of[PROGRAM]}.
conda_step() {
  [[ $arch == amd64 ]] ||
    fail "an offline build cannot provide $1 for $arch, only for amd64; use --online, or remove the config key" \
      "that needs $1 (\"ingress\" needs traefik, \"charts\" needs helm)"
  command -v micromamba >/dev/null || need_packages unzip zstd
  product_of[$1]=$products/$1-${3:0:12}
  step "$1 from conda-forge" "${product_of[$1]}" conda_program "$@"
}

conda_program() {
  local url=https://conda.anaconda.org/conda-forge/linux-64/${2//=/-}.conda
  if command -v micromamba >/dev/null; then
    micromamba create --yes --no-deps --override-channels --channel conda-forge --prefix "$PWD/package" "$2"
    grep --quiet "$3" package/conda-meta/*.json || fail "$url does not have the pinned checksum $3"
  else
    mkdir package
    curl --fail --silent --show-error --location --retry 3 --connect-timeout 10 --speed-limit 1000 --speed-time 20 \
      --output package/archive "$url"
    sha256sum --check --status <<<"$3  package/archive" || fail "$url does not have the pinned checksum $3"
    unzip -p package/archive 'pkg-*.tar.zst' | tar --extract --zstd --directory package "bin/$1"
  fi
  install "package/bin/$1" "$1"
  rm -rf package
}
