#!/usr/bin/env bash
# Speeds up the kubelet's registration while a control plane joins.

# wake_kubelet KUBEADM_PID: restarts the kubelet as soon as the local API server is ready. The kubelet then registers
# its Node immediately, instead of waiting out a retry back-off of up to 20 s.
wake_kubelet() {
  until own_api_is_ready; do
    kill -0 "$1" 2>/dev/null || return 0
    sleep 0.3
  done
  systemctl restart kubelet
}

own_api_is_ready() {
  curl --noproxy '*' --silent --fail --max-time 2 --cacert /etc/kubernetes/pki/ca.crt https://127.0.0.1:6443/readyz >/dev/null
}
