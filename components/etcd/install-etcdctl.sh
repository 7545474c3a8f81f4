#!/usr/bin/env bash
# Installs etcdctl on the machine that runs kubectl, to add and remove external etcd members.

main() {
  one_at_a_time
  wait_for_first_boot
  phase "installing etcdctl"
  install_etcd_programs etcdctl
}

main "$@" </dev/null
