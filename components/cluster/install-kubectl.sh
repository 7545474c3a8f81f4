#!/usr/bin/env bash
# Installs kubectl on the machine from which this program runs its kubectl commands.
# That is the bastion on AWS. Elsewhere it is the load balancer or, if there is none, the host named `admin`.

main() {
  one_at_a_time
  wait_for_first_boot
  phase "installing kubectl"
  claim kubectl
  place kubectl /usr/local/bin/kubectl
}

main "$@" </dev/null
