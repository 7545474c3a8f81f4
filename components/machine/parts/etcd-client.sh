#!/usr/bin/env bash
# Wraps etcdctl for external etcd.
# The client certificate defaults to the local member's certificate; etcd-admin.sh overrides this default.
: "${ETCD_ENDPOINTS[@]:?}"

# The CA certificate, the client certificate and the client key.
client_files=(/etc/etcd/pki/ca.crt /etc/etcd/pki/server.crt /etc/etcd/pki/server.key)

readonly transient_etcd_errors='not supported for learner|leader changed|no leader|request timed out|Unavailable|EOF|connection reset'

# etcdctl ARGUMENT...: runs etcdctl with all members as endpoints, unless --endpoints is given. Retries for 30 s on the
# transient errors that occur while a member joins or leaves. Only `etcdctl txn` receives stdin.
etcdctl() {
  local input="" output status endpoints=() limit=$((SECONDS + 30))
  if [[ " $* " != *" --endpoints "* ]]; then
    endpoints=(--endpoints "$(printf '%s\n' "${ETCD_ENDPOINTS[@]}" | paste -sd,)")
  fi
  if [[ $1 == txn ]]; then
    input=$(cat)
  fi
  while true; do
    status=0
    { output=$(NO_PROXY="*" no_proxy="*" command etcdctl --cacert "${client_files[0]}" --cert "${client_files[1]}" --key "${client_files[2]}" \
      --command-timeout 5s "${endpoints[@]}" "$@" <<<"$input"$'\n\n' 2>&1 >&3) || status=$?; } 3>&1
    if ((status == 0 || SECONDS >= limit)) || [[ ! $output =~ $transient_etcd_errors ]]; then
      break
    fi
    sleep 0.3
  done
  [[ -z $output ]] || echo "$output" >&2
  return "$status"
}
