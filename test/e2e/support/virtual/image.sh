#!/usr/bin/env bash
# Builds and caches a virtual machine's kernel and disk, and prints their folder: Debian 13 with the packages of its
# cloud image. The machine has no egress, so apt installs further packages from a folder on its disk.
set -o errexit -o nounset -o pipefail

scripts=$(dirname "${BASH_SOURCE[0]}")/../../../../scripts
# shellcheck source=scripts/cache.sh
source "$scripts/cache.sh"
# shellcheck source=scripts/progress.sh
source "$scripts/progress.sh"

readonly installed=(apparmor apt-utils ca-certificates cloud-init curl dbus libpam-systemd linux-image-cloud-amd64 netplan.io
  openssh-server sudo systemd-resolved unattended-upgrades)
readonly available=(conntrack ethtool haproxy iptables keepalived nftables socat '?installed?source-package(^systemd$)')

main() {
  local folder root
  folder=$CACHE/virtual-machine-$(sha256sum <"${BASH_SOURCE[0]}" | cut --characters -16)
  root=$folder.part/root
  # Machines that are created together need the same image.
  lock_cache
  "$scripts/install-packages.sh" qemu-system-x86 qemu-utils mmdebstrap e2fsprogs iproute2
  if [[ ! -d $folder ]]; then
    rm --recursive --force --one-file-system "$folder.part"
    mkdir --parents "$folder.part"
    mmdebstrap --quiet --variant=important --include="${installed[*]}" --customize-hook="$(download_hook)" trixie "$root" >&2
    configure "$root"
    cp "$root"/boot/vmlinuz-* "$folder.part/kernel"
    cp "$root"/boot/initrd.img-* "$folder.part/initrd"
    mkfs.ext4 -q -L root -d "$root" "$folder.part/disk" 20G >&2
    rm --recursive --force --one-file-system "$root"
    mv "$folder.part" "$folder"
  fi
  echo "$folder"
}

download_hook() {
  # shellcheck disable=SC2016 # Expanded by mmdebstrap's shell.
  echo 'mkdir -p "$1/srv/packages/partial" && APT_CONFIG=$MMDEBSTRAP_APT_CONFIG apt-get install -qq --download-only --reinstall' \
    '-o Dir::Cache::Archives="$1/srv/packages"' "${available[@]@Q}"
}

# configure ROOT
configure() {
  chroot "$1" bash -o errexit -s >&2 <<'SCRIPT'
cd /srv/packages
apt-ftparchive packages . >Packages
apt-ftparchive -o APT::FTPArchive::Release::Origin=Debian -o APT::FTPArchive::Release::Label=Debian \
  -o APT::FTPArchive::Release::Codename=trixie release . >/tmp/Release
mv /tmp/Release .
rm --force /etc/apt/sources.list.d/* /etc/ssh/ssh_host_*
echo 'deb [trusted=yes] copy:/srv/packages ./' >/etc/apt/sources.list
cat >/etc/cloud/cloud.cfg.d/90-test.cfg <<'END'
datasource_list: [NoCloud]
apt: {preserve_sources_list: true}
system_info: {network: {renderers: [netplan]}}
END
printf '%s\n' 'LABEL=root / ext4 defaults 0 1' 'LABEL=mirror /opt/mirror ext4 ro 0 0' >/etc/fstab
ln --symbolic --force /run/systemd/resolve/stub-resolv.conf /etc/resolv.conf
: >/etc/machine-id
systemctl enable --quiet systemd-networkd
SCRIPT
}

main
