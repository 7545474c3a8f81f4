#!/usr/bin/env bash
# Usage: boot.sh KERNEL ROOT HOME FOLDER. Writes a disk with the root file system and the user's home to FOLDER, and
# runs User-Mode Linux on it, without a network, until this script is killed. The guest sees FOLDER/jobs at /mnt.
set -o errexit -o nounset -o pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
kernel=$1 root=$2 home=$3 folder=$4
disk=$folder/root

main() {
  cp --archive "$root" "$disk"
  cp --archive --link --force --no-target-directory "$home" "$disk/home/tester"
  configure
  mkfs.ext4 -q -E lazy_itable_init=1,lazy_journal_init=1 -d "$disk" "$folder/disk" 40G
  rm --recursive "$disk"
  gcc -O2 -shared -fPIC -o "$folder/slow-clock.so" "$here/slow-clock.c"
  # The guest's memory is a file in TMPDIR. `timeout` is process 1, because a kernel panic could not end that process.
  # io_uring is off, because this kernel corrupts its memory when a process that uses io_uring forks, as Node does.
  TMPDIR=/dev/shm exec unshare --net --pid --fork --kill-child timeout 3h \
    env "LD_PRELOAD=$folder/slow-clock.so" "$kernel/linux" mem=8G ncpus=2 seccomp=on \
    "uml_dir=$folder" "ubd0=$folder/disk" root=/dev/ubda rootflags=noinit_itable rw con=null con0=null,fd:1 \
    sysctl.kernel.io_uring_disabled=2
}

configure() {
  echo user-computer >"$disk/etc/hostname"
  echo "127.0.0.1 localhost user-computer" >"$disk/etc/hosts"
  : >"$disk/etc/resolv.conf"
  # An offline start asks Go for its version, even if everything is built.
  mkdir "$disk/usr/local/go"
  ln --symbolic ../go/bin/go "$disk/usr/local/bin/go"
  cat >"$disk/etc/fstab" <<FSTAB
none /mnt hostfs hostfs=$folder/jobs
none /usr/local/go hostfs ro,hostfs=$(go env GOROOT)
FSTAB
  install "$here/run-jobs.sh" "$disk/usr/local/sbin/"
  cat >"$disk/etc/systemd/system/run-jobs.service" <<UNIT
[Unit]
After=docker.service
[Service]
ExecStart=/usr/local/sbin/run-jobs.sh
StandardOutput=journal+console
[Install]
WantedBy=multi-user.target
UNIT
  chroot "$disk" systemctl enable --quiet run-jobs
  chroot "$disk" usermod --append --groups docker tester
}

main
