#!/usr/bin/env bash
# Checks a machine, then installs everything that an external etcd member needs. Does not restart a running member.
: "${ADDRESS:?}" "${ETCD_CA:?}"
: "${member_record:?}"

main() {
  one_at_a_time
  wait_for_first_boot
  phase "checking the machine"
  check_machine
  if is_left_to_settle_step; then
    if certificates_have_expired; then
      phase "replacing expired certificates"
      place_certificates
    fi
    phase "downloading etcd if needed"
    has_etcd_program etcd || get etcd >/dev/null
    return
  fi
  phase "installing etcd"
  claim etcd
  make_user
  install_etcd_programs etcd etcdctl etcdutl
  place_certificates
  place_unit
  # If etcd is stuck starting, restart it with the new files. This line is never reached for a running member.
  systemctl --no-block try-restart etcd
  clear_fetched
}

# Whether this etcd member is running or was fully set up earlier. Such a member is not reconfigured here:
# etcd-settle.sh does that later, one member at a time.
is_left_to_settle_step() {
  [[ -e $member_record ]] && { was_reconciled || is_active >/dev/null; }
}

# Whether the server or peer certificate has expired. Expired certificates are replaced immediately, because the normal
# rolling update needs a healthy etcd.
certificates_have_expired() {
  local name
  for name in server peer; do
    openssl x509 -noout -checkend 0 -in "/etc/etcd/pki/$name.crt" >/dev/null || return 0
  done
  return 1
}

check_machine() {
  local port
  [[ -d /run/systemd/system ]] || problem systemd "this machine does not run systemd, which the etcd service needs"
  check_commands curl openssl ss tar
  check_clock "$ETCD_CA"
  check_disk
  for port in 2379 2380; do
    [[ -e $member_record || -d /var/lib/etcd/member || -z $(ss --no-header --listening --tcp "sport = :$port") ]] ||
      problem "port-$port" "the port is in use; stop the process that listens on it"
  done
  report_problems "an etcd member"
}

main "$@" </dev/null
