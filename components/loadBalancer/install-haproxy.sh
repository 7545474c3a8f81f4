#!/usr/bin/env bash
# Installs and configures HAProxy as the load balancer for the API servers.
: "${HAPROXY_CONFIG:?}" "${CA_CERTIFICATE:?}" "${CA_FILE:?}"

# The previous configuration is kept as haproxy.cfg.before until the new one has loaded.
config_file=/etc/haproxy/haproxy.cfg

main() {
  local before output
  one_at_a_time
  command -v haproxy >/dev/null || install_packages haproxy
  phase "configuring HAProxy"
  save_edited_files
  put_file "$CA_FILE" 0644 "$CA_CERTIFICATE"
  # Only root may read the file, because lines from the config key `haproxy` may contain password hashes.
  put_file "$config_file.new" 0600 "$(config_for_version)"
  output=$(haproxy -c -f "$config_file.new" 2>&1) ||
    fail "HAProxy rejects the new configuration, and keeps the previous one: $(first_alert "$output")" "probably an invalid line in the config key haproxy" \
      "correct that line; if the key is not set, please report this as a bug"
  [[ -e $config_file.before || ! -e $config_file ]] || ln "$config_file" "$config_file.before"
  mv "$config_file.new" "$config_file"
  systemctl enable --quiet haproxy
  before=$(worker_pid)
  if ! systemctl reload-or-restart haproxy || ! wait_for 15 "HAProxy to load its configuration" has_new_worker "$before"; then
    roll_back
  fi
  wait_for 30 "HAProxy to listen" is_listening || fail "HAProxy does not listen on port 6443" "see journalctl -u haproxy" "fix the reported error"
  rm --force "$config_file.before"
  record_files "$config_file" "$CA_FILE"
}

# Prints haproxy.cfg, without the `http-check expect` rule if HAProxy is older than 2.4 and does not support it.
# Without that rule, HAProxy closes the connections of a stopping API server instead of letting its requests finish.
config_for_version() {
  case $(haproxy -v 2>&1) in
    *"Proxy version 2."[0-3].*) sed '/^ *http-check expect error-status L7OKC /d' <<<"$HAPROXY_CONFIG" ;;
    *) echo "$HAPROXY_CONFIG" ;;
  esac
}

# Prints the PID of the current HAProxy worker process. Callers compare it before and after a reload: if the PID is the
# same, the reload failed. HAProxy itself reports that failure only in the journal.
worker_pid() {
  curl --noproxy '*' --silent --max-time 3 http://127.0.0.1:8404/ | grep --only-matching 'pid = </b> [0-9]*' || true
}

# has_new_worker OLD_PID: whether a new HAProxy worker process has taken over.
has_new_worker() {
  local now
  now=$(worker_pid)
  [[ -n $now && $now != "$1" ]]
}

# first_alert TEXT: prints the first ALERT message in HAProxy's output.
first_alert() {
  grep --max-count 1 ALERT <<<"$1" | sed 's/.*ALERT\] *([0-9]*) : //' | cut -c1-300 || true
}

roll_back() {
  local output
  output=$(journalctl --unit haproxy --no-pager --since=-1min --output cat) || true
  if [[ -e $config_file.before ]]; then
    mv "$config_file.before" "$config_file"
    systemctl reload-or-restart haproxy || true
  fi
  fail "HAProxy does not load its configuration: $(first_alert "$output")" "probably an invalid line in the config key haproxy; the change was rolled back" \
    "fix the reported error, then run \`pulumi up\` again"
}

is_listening() {
  [[ -n $(ss --no-header --listening --tcp 'sport = :6443') ]]
}

main "$@" </dev/null
