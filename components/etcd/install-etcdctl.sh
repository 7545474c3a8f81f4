#!/usr/bin/env bash
# Installs etcdctl on the machine from which external etcd members are added and removed.

main() {
  one_at_a_time
  wait_for_first_boot
  phase "installing etcdctl"
  install_etcd_programs etcdctl
}

main "$@" </dev/null
