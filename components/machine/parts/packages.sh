#!/usr/bin/env bash
# Installs packages on Debian and Ubuntu.

# install_packages PACKAGE...
install_packages() {
  local output
  phase "installing $*"
  command -v apt-get >/dev/null ||
    fail "$* is not installed, and apt-get is not available" "the machine is neither Debian nor Ubuntu" \
      "install $*, then run \`pulumi up\` again"
  # Retry `apt-get update`: apt can wait for the dpkg lock, but fails at once if the package lists are locked.
  wait_for 300 "apt-get update to succeed" apt-get --quiet update ||
    fail "apt-get update failed: $LAST_SEEN" "another process holds apt's lock, or the package repositories are unreachable" \
      "fix the reported error, then run \`pulumi up\` again"
  output=$(apt_install "$@" 2>&1) ||
    fail "apt-get could not install $*: $(tail -n 3 <<<"$output")" "the package repositories are unreachable, or an earlier installation is unfinished" \
      "fix the reported error or install the packages yourself, then run \`pulumi up\` again"
}

apt_install() {
  DEBIAN_FRONTEND=noninteractive apt-get -o DPkg::Lock::Timeout=300 install --yes --quiet "$@"
}
