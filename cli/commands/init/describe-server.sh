#!/usr/bin/env bash
# Prints facts about a server as "NAME VALUE" lines. Changes nothing, and needs only Debian's essential packages.
# It follows used-machine.sh, without the prelude: a fact that cannot be read must not hide the others.

# Called by refuse_used_machine.
fail() { echo "used $1"; }

fact() { "${@:2}" 2>/dev/null | sed "s/^/$1 /"; }

main() {
  export LC_ALL=C PATH=$PATH:/usr/sbin:/sbin
  fact system uname -sm
  fact systemd stat -c %F /run/systemd/system
  fact machine-id cat /etc/machine-id
  fact cgroup stat -fc %T /sys/fs/cgroup
  fact cpus nproc
  fact memory cat /proc/meminfo
  fact disk df --output=avail --block-size=MiB /var/lib
  fact time date +%s
  fact route cat /proc/net/route
  fact trie cat /proc/net/fib_trie
  fact ipv6 cat /proc/net/if_inet6
  refuse_used_machine 2>/dev/null
  echo "complete yes"
}

main "$@" </dev/null
