#!/usr/bin/env bash
# Installs etcdctl on the admin machine, so that scripts there can add and remove external etcd members.

main() {
  one_at_a_time
  wait_for_first_boot
  phase "installing etcdctl"
  install_etcd_programs etcdctl
}

main "$@" </dev/null
