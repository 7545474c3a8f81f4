#!/usr/bin/env bash
# Installs kubectl on the machine that manages the cluster: the load balancer, the bastion, or the host named `admin`.

main() {
  one_at_a_time
  wait_for_first_boot
  phase "installing kubectl"
  claim kubectl
  place kubectl /usr/local/bin/kubectl
}

main "$@" </dev/null
