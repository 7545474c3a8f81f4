#!/usr/bin/env bash
# Provides helpers that wait for a control plane static pod to stop, detect a crash loop, and print its last log lines.
: "${replaced:?}"

wait_until_stopped() {
  wait_for 90 "$1 to stop" is_gone "$1" || fail "$1 does not stop" "see journalctl -u kubelet; the previous manifests were restored" \
    "kill its container by hand, or reboot the machine"
}

# Waits for the kubelet's once-a-second cleanup of stopped static pods.
# Restoring a manifest before that cleanup ends would delay its pod by 10 to 15 s.
wait_for_kubelet_cleanup() {
  sleep 1.3
}

# Whether the container has exited and the kubelet has removed the pod's cgroup slice.
is_gone() {
  local pid pod
  pid=$(container_pid "$1") || return 1
  [[ -z $pid ]] || return 1
  pod=$(cat "$replaced/$1.slice" 2>/dev/null) || true
  [[ -z $pod ]] || ! systemctl is-active --quiet "$pod"
}

# is_crash_looping COMPONENT SINCE: whether the component has crashed at least three times since the Unix time SINCE.
# Each distinct back-off delay in the kubelet's log (10s, 20s, 40s) counts as one crash.
is_crash_looping() {
  local pauses
  pauses=$(journalctl --unit kubelet --since "@$2" --no-pager --output cat |
    grep --only-matching "back-off [0-9ms]* restarting failed container=$1 " | sort --unique | wc --lines) || true
  ((pauses >= 3))
}

# Prints the PID of a component's container, or nothing.
container_pid() {
  local ids
  ids=$(containerd_client containers list --quiet \
    "labels.\"io.kubernetes.pod.name\"==$1-$NODE,labels.\"io.kubernetes.container.name\"==$1") || return
  containerd_client tasks list | awk -v ids="$ids" '$3 == "RUNNING" && index(ids, $1) {print $2}'
}

pod_log_tail() {
  local output
  output=$(tail --quiet --lines 3 "/var/log/pods/kube-system_$1-$NODE"_*/"$1"/*.log 2>/dev/null | cut -c1-300) || true
  echo "${output:-no log output}"
}
