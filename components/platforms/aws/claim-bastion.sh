#!/usr/bin/env bash
# Checks that an existing machine can be this cluster's bastion, and records the cluster as its owner. Changes nothing else.
: "${CLUSTER:?}"

readonly owner=/var/lib/pulumi-kubeadm/bastion-of

main() {
  local owned="" problems=() program seen
  one_at_a_time
  phase "checking that this machine can be the bastion of $CLUSTER"
  case $(uname --machine) in
  x86_64 | aarch64) ;;
  *) problems+=("the architecture is $(uname --machine), but kubectl is available only for x86_64 and aarch64") ;;
  esac
  for program in curl flock openssl sha256sum tar; do
    command -v "$program" >/dev/null || problems+=("$program is not installed")
  done
  if [[ -e $owner ]]; then
    owned=$(<"$owner")
  fi
  [[ -z $owned || $owned == "$CLUSTER" ]] || problems+=("the machine is already the bastion of the cluster $owned")
  printf -v seen '%s; ' "${problems[@]}"
  ((${#problems[@]} == 0)) || fail "${seen%; }" \
    "a bastion needs these tools, and can serve only one cluster, because it holds that cluster's kubectl version and restore records" \
    "install what is missing, set awsBastion to another machine, or remove $owner on the bastion if that cluster no longer exists"
  ensure_file "$owner" 0644 "$CLUSTER"
}

main "$@" </dev/null
