#!/usr/bin/env bash
# Sourced: what there may be to do before a computer has a cluster, and about what each piece of work takes.

# Seconds, on 2 processors and with 50 Mbit/s, MB to download, and MB that stay on the disk.
declare -A costs=(
  # Built where the vendors' sites are not reached: offline/.
  [pulumi]="235 350 3500" [language-nodejs]="30 20 300" [providers]="85 120 1700" [command]="25 20 300"
  [kubernetes]="455 150 5000" [etcd]="20 20 500" [coredns]="80 100 1500" [containerd]="40 30 700" [runc]="10 5 100"
  [cni-plugins]="5 5 100" [cni-flannel]="1 5 50" [flannel]="50 60 800"
  [pulumi-kubernetes]="150 45 600" [conformance]="240 10 1500"
  [base]="15 10 30" [images]="15 0 500" [archives]="10 0 300" [shared]="10 0 300"
  # Downloaded where they are.
  [download-pulumi]="45 250 900" [download-kubeadm]="12 70 70" [download-kubelet]="10 60 60" [download-kubectl]="10 60 60"
  [download-containerd]="6 35 35" [download-runc]="2 12 12" [download-cni]="9 55 55" [download-etcd]="4 25 25"
  [pull]="5 20 60"
  # The machines of platform local, and all that is done on machines.
  [machine]="35 90 400" [store]="18 0 1200" [cluster]="90 0 1500"
)

# cost_of COLUMN WORK...: the sum of a column. A piece of work is named as in the table, with a version or another addition.
cost_of() {
  local column=$1 work sum=0 cost
  for work in "${@:2}"; do
    until [[ -n ${costs[$work]+set} || $work != *-* ]]; do work=${work%-*}; done
    read -r -a cost <<<"${costs[$work]:-5 0 0}"
    sum=$((sum + cost[column]))
  done
  echo "$sum"
}

# planned_by COMMAND...: what it would do, one piece of work a line, or "problem" and why it cannot. It does none of it.
planned_by() {
  local plan words
  words=$(mktemp)
  if plan=$(ONLY_PLAN=yes "$@" 2>"$words"); then
    grep --invert-match '^/' <<<"$plan" | grep . || true
  else
    echo "problem $(paste --serial --delimiters ' ' "$words")"
  fi
  rm "$words"
}

# planned WORK...: where a script is only asked, it says so and ends.
planned() {
  [[ -z ${ONLY_PLAN:-} ]] || {
    (($# == 0)) || printf '%s\n' "$@"
    exit 0
  }
}

# work_of PLAN: the lines that are no problem.
work_of() {
  grep --invert-match '^problem ' <<<"$1" | grep . || true
}
