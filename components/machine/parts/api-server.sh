#!/usr/bin/env bash
# Sends unauthenticated requests directly to one API server, bypassing the load balancer.

# api_server ADDRESS PATH: GETs PATH from the API server at ADDRESS and prints the response. If the status is not 200,
# prints the failed health checks to stderr and fails.
api_server() {
  local answer
  answer=$(curl --noproxy '*' --silent --show-error --max-time 5 --write-out '\n%{http_code}' --cacert /etc/kubernetes/pki/ca.crt \
    "https://$1:6443$2") || return
  if [[ ${answer##*$'\n'} == 200 ]]; then
    echo "${answer%$'\n'*}"
    return
  fi
  { grep '^\[-\]' <<<"$answer" || echo "$answer"; } >&2
  return 1
}
