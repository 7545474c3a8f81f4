#!/usr/bin/env bash
# Chooses kube-proxy's mode.
# With "auto", the first control plane picks the mode during `kubeadm init`, and the choice is permanent. With "none",
# kube-proxy is not installed.
: "${KUBE_PROXY_MODE:?}" "${KUBERNETES_VERSION:?}"
: "${patches_folder:?}"

choose_kube_proxy_mode() {
  local mode=$KUBE_PROXY_MODE reason
  if [[ $mode == auto ]]; then
    mode=$(recorded_kube_proxy_mode)
  fi
  if [[ -z $mode ]]; then
    mode=nftables
    reason=$(reason_for_iptables)
    if [[ -n $reason ]]; then
      mode=iptables
      echo "$NODE: kube-proxy uses iptables: $reason"
    fi
  fi
  [[ $mode != none ]] || return 0
  CONFIG=${CONFIG//mode: nftables/mode: $mode}
  [[ $mode != nftables ]] || write_rules_probe
}

# Prints the cluster's current kube-proxy mode, or nothing while the cluster is being created.
recorded_kube_proxy_mode() {
  ! is_member || kube_proxy_config | sed --quiet 's/^mode: //p'
}

# Prints why kube-proxy cannot use nftables mode, or nothing if it can.
reason_for_iptables() {
  # Before 1.37, kube-proxy crashes in nftables mode if the host has nft 1.1.3 or newer.
  # Also, kubeadm before 1.37 cannot apply the kube-proxy patch that this mode needs (see write_rules_probe).
  if is_older "$KUBERNETES_VERSION" 1.37; then
    echo "nftables mode needs Kubernetes 1.37 or newer"
  elif is_older "$(uname -r)" 5.13; then
    echo "nftables mode needs kernel 5.13 or newer, but this machine runs $(uname -r)"
  elif ! nft list tables >/dev/null 2>&1; then
    echo "the nft command does not work on this machine"
  fi
}

# is_older VERSION OTHER: whether VERSION is older than OTHER.
is_older() {
  [[ $1 != "$2"* && $(printf '%s\n' "$1" "$2" | sort --version-sort | head -n 1) == "$1" ]]
}

# Writes a kubeadm patch with a probe that restarts kube-proxy if a firewall reload has flushed its nftables rules.
# Without the probe, kube-proxy would take up to an hour to notice. A startup probe gives kube-proxy time to create the
# rules after it starts. The user's patches override this patch.
write_rules_probe() {
  local probe='exec: {command: [nft, list, chain, ip, kube-proxy, services]}, timeoutSeconds: 30'
  ensure_file "$patches_folder/kubeproxydaemonset#own+strategic.yaml" 0600 "spec:
  template:
    spec:
      containers:
      - name: kube-proxy
        startupProbe: {$probe, periodSeconds: 2, failureThreshold: 1000000}
        livenessProbe: {$probe, periodSeconds: 5, failureThreshold: 1}"
}
