#!/usr/bin/env bash
# Usage: root.sh SUITE. Builds and caches the root file system of an operator's computer with that release of Debian,
# and prints its folder. It is rebuilt after two weeks, so that its programs stay current.
set -o errexit -o nounset -o pipefail
# shellcheck source=test/support/systems/debian.sh
source "$(dirname "${BASH_SOURCE[0]}")/debian.sh"

suite=${1:?usage: root.sh SUITE}
packages=(ca-certificates curl git nodejs npm openssh-client openssl passwd procps)
case $suite in
  # The scenario `userComputer` boots this release.
  trixie) packages+=(dbus docker.io docker-cli iproute2 iptables systemd-sysv) ;;
  # Tests need `script`, which is not in the base system.
  sid) packages+=(bsdextrautils bsdutils) ;;
esac

main() {
  local root
  root=$CACHE/systems/$suite-$(sha256sum <<<"${packages[*]}" | cut --characters -16)
  is_current "$root" || lock_cache
  if ! is_current "$root"; then
    say "building a root file system of Debian $suite"
    rm --recursive --force --one-file-system "$CACHE/systems/$suite"-*
    mkdir --parents "$CACHE/systems"
    bootstrap_debian --variant=apt --include="${packages[*]}" --dpkgopt=force-unsafe-io "$suite" "$root.part"
    chroot "$root.part" useradd --uid 1000 --create-home --shell /bin/bash tester
    touch "$root.part"
    mv "$root.part" "$root"
  fi
  echo "$root"
}

is_current() {
  [[ -n $(find "$1" -maxdepth 0 -mtime -14 2>/dev/null) ]]
}

main
