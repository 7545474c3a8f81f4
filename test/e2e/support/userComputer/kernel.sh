#!/usr/bin/env bash
# Builds and caches User-Mode Linux, a kernel that runs as a process, and prints its folder.
# The source is Debian unstable's: older kernels support only one CPU in this mode, and kubeadm needs two.
set -o errexit -o nounset -o pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=test/support/systems/debian.sh
source "$here/../../../support/systems/debian.sh"

# The kubelet exits unless /proc/cpuinfo has a clock rate.
readonly cpuinfo_patch='/"processor\\t: /a seq_puts(m, "cpu MHz\\t\\t: 2000.000\\n");'

main() {
  local folder
  folder=$CACHE/user-mode-linux-$({ options && echo "$cpuinfo_patch"; } | sha256sum | cut --characters -16)
  if [[ ! -d $folder ]]; then
    lock_cache
    "$project/scripts/install-packages.sh" bc bison flex gcc libc6-dev make xz-utils
    say "building User-Mode Linux"
    rm --recursive --force "$folder.part"
    mkdir --parents "$folder.part/source"
    (cd "$folder.part" && build) >&2
    mv "$folder.part" "$folder"
  fi
  echo "$folder"
}

options() {
  grep --invert-match '^#' "$here/kernel.config" | xargs printf 'CONFIG_%s\n' | sed '/=/!s/$/=y/'
}

build() {
  local missing
  bootstrap_debian --variant=extract --include=linux-source sid package
  tar --extract --file package/usr/src/linux-source-*.tar.xz --directory source --strip-components 1
  sed --in-place "$cpuinfo_patch" source/arch/um/kernel/um_arch.c
  options >wanted
  make --silent --directory source ARCH=um KCONFIG_ALLCONFIG="$PWD/wanted" allnoconfig
  # Kconfig silently drops an option that was renamed, or whose dependency is off.
  if missing=$(grep --invert-match --line-regexp --fixed-strings --file source/.config wanted); then
    say "the kernel's configuration lacks ${missing//$'\n'/ }; correct $here/kernel.config"
    return 1
  fi
  make --silent --directory source ARCH=um --jobs "$(nproc)" linux
  mv source/vmlinux linux
  rm --recursive source package wanted
}

main
