#!/usr/bin/env bash
# Health checks for the control plane components on this machine.

# is_healthy COMPONENT: queries the component's health endpoint on loopback. --insecure is needed because the serving
# certificate may be self-signed. It is safe because the request carries no credentials.
is_healthy() {
  local url
  case $1 in
    kube-apiserver)
      api_server 127.0.0.1 /readyz
      return
      ;;
    etcd) url=http://127.0.0.1:2381/readyz ;;
    kube-controller-manager) url=https://127.0.0.1:10257/healthz ;;
    kube-scheduler) url=https://127.0.0.1:10259/livez ;;
  esac
  curl --noproxy '*' --silent --fail --max-time 5 --insecure "$url"
}
