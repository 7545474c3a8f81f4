#!/usr/bin/env bash
# Usage: enter.sh ROOT HOME COMMAND... Runs the command as the user `tester` of a root file system from root.sh, in
# ~/project. Only changes below HOME last. The command shares this computer's kernel, network, CAs and Go.
# This computer's cache is visible at /opt/cache, read-only.
set -o errexit -o nounset -o pipefail
# shellcheck source=test/support/systems/debian.sh
source "$(dirname "${BASH_SOURCE[0]}")/debian.sh"

(($$ == 1)) || exec unshare --mount --pid --fork --kill-child "$0" "$@"

main() {
  local root=/mnt/root go
  mount --types tmpfs tmpfs /mnt
  mkdir /mnt/{changes,work,root}
  mount --types overlay --options "lowerdir=$1,upperdir=/mnt/changes,workdir=/mnt/work" overlay "$root"
  mount --types proc proc "$root/proc"
  mount --types tmpfs tmpfs "$root/tmp"
  mount --rbind /dev "$root/dev"
  mount --rbind /sys "$root/sys"
  mount --bind "$2" "$root/home/tester"
  mount --bind --mkdir --read-only "$CACHE" "$root/opt/cache"
  if go=$(go env GOROOT 2>/dev/null); then
    mount --bind --mkdir --read-only "$go" "$root/usr/local/go"
  fi
  cp --dereference --remove-destination --parents /etc/{hosts,resolv.conf,ssl/certs/ca-certificates.crt} "$root"
  # Not `exec`: as process 1, this shell reaps orphans such as ssh-agent.
  chroot --userspec tester:tester "$root" env --ignore-environment --chdir /home/tester/project \
    HOME=/home/tester USER=tester LANG=C.UTF-8 PATH=/home/tester/bin:/usr/local/bin:/usr/bin:/bin:/usr/local/go/bin \
    NODE_EXTRA_CA_CERTS=/etc/ssl/certs/ca-certificates.crt "${@:3}"
}

main "$@"
exit
