#!/usr/bin/env bash
# Prints a machine's logs for a bug report, each gzipped on one line, and changes nothing.
# It reads no key, kubeconfig, manifest, Secret, audit log or log of the user's pods.
: "${LOG_LINES:?}" "${LOG_BYTES:?}"

main() {
  local unit file
  collect system.txt describe_system
  for unit in kubelet containerd etcd haproxy keepalived 'pulumi-kubeadm-*'; do
    collect "journal/${unit%-\*}.log" journal --unit "$unit"
  done
  collect journal/kernel.log journal --dmesg --priority warning
  for file in /var/log/pulumi-kubeadm/*.log; do
    [[ ! -f $file ]] || collect "steps/${file##*/}" tail --lines "$LOG_LINES" "$file"
  done
  [[ ! -e /etc/kubernetes/admin.conf ]] || collect_cluster
  collect_pods
}

# collect NAME COMMAND...: prints the end of the command's output, even if the command fails.
collect() {
  printf '\nfile %s %s end\n' "$1" "$({ "${@:2}" 2>&1 || true; } | tail --bytes "$LOG_BYTES" | gzip | base64 --wrap 0)"
}

journal() {
  timeout 15 journalctl --quiet --no-pager --utc --output short-iso --lines "$LOG_LINES" "$@"
}

show() {
  printf '\n$ %s\n' "$*"
  timeout 5 "$@" || true
}

describe_system() {
  show date --utc
  show uname --all
  show cat /etc/os-release /proc/uptime /proc/loadavg /proc/swaps
  show grep ^Mem /proc/meminfo
  show nproc
  show df --human-readable --local --exclude-type tmpfs --exclude-type overlay
  show stat --file-system --format %T /sys/fs/cgroup
  show kubeadm version --output short
  show kubelet --version
  show containerd --version
  show runc --version
  show systemctl list-units --failed --no-pager
  show ip -brief address
  show ip route
  show ss --listening --tcp --numeric
}

# Asks this machine's own API server, which may answer when the endpoint does not.
collect_cluster() {
  local get=(timeout 15 kubectl --kubeconfig /etc/kubernetes/admin.conf --cache-dir ''
    --server https://127.0.0.1:6443 --tls-server-name kubernetes get)
  collect cluster/readyz.txt "${get[@]}" --raw '/readyz?verbose'
  collect cluster/nodes.txt "${get[@]}" nodes --output wide
  collect cluster/pods.txt "${get[@]}" pods --all-namespaces --output wide
  collect cluster/events.txt "${get[@]}" events --all-namespaces --sort-by .lastTimestamp
}

collect_pods() {
  local file
  for file in /var/log/pods/kube-system_{kube-apiserver,etcd,kube-controller-manager,kube-scheduler}-*/*/*.log \
    /var/log/pods/{kube-system_{kube-proxy,coredns,node-dns,cilium,network-policies,pulumi-kubeadm-metrics-server},kube-flannel_kube-flannel}-*/*/*.log; do
    [[ ! -f $file ]] || collect "pods/${file#*/pods/}" pod_log "$file"
  done
}

# With `audit-log-path: "-"`, the API server writes audit events to stdout. They may contain whole Secrets.
pod_log() {
  local skipped='^$'
  [[ $1 != *_kube-apiserver-* ]] || skipped='^[^ ]* stdout '
  grep --text --invert-match "$skipped" "$1" | tail --lines "$LOG_LINES"
}

main "$@" </dev/null
