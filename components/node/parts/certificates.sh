#!/usr/bin/env bash
# Renews a control plane's kubeadm certificates before they expire, and reissues them when their SANs change.
: "${RENEW_BEFORE_DAYS:?}" "${CERT_SANS[@]:?}" "${ETCD_CERT_SANS[@]-}"
# RENEWAL exists only to make Pulumi rerun this script: its value changes whenever the certificates are due for renewal.
: "${RENEWAL?}"
: "${state_folder:?}" "${log_file?}" "${manifests:?}" "${described:?}" "${restart_mark:?}"

readonly names_record=$state_folder/cert-sans

reconcile_certificates() {
  reissue_missing_certificates
  if ! sans_are_current; then
    phase "reissuing the API server's certificate with the new SANs"
    echo kube-apiserver >>"$restart_mark"
    rm --force /etc/kubernetes/pki/apiserver.{crt,key}
    run_kubeadm init phase certs apiserver || explain_kubeadm
  fi
  put_file "$names_record" 0600 "${CERT_SANS[*]}"
  reconcile_etcd_sans
  # A version change also renews the certificates, as `kubeadm upgrade` does.
  if changes_version || [[ -n $(certificates_expiring_within $((RENEW_BEFORE_DAYS * 24 * 3600))) ]]; then
    phase "renewing certificates"
    mark_all_for_restart
    kubeadm certs renew all --config <(echo "$CONFIG") >>"$log_file" 2>&1 || explain_kubeadm
  fi
}

# Reissues deleted certificates and kubeconfigs. Each file has a matching kubeadm phase: for example,
# `kubeadm init phase certs etcd-peer` creates etcd/peer.crt.
reissue_missing_certificates() {
  local name names=(apiserver apiserver-kubelet-client front-proxy-client)
  ! has_etcd_ca || names+=(apiserver-etcd-client etcd/{server,peer,healthcheck-client})
  for name in "${names[@]}"; do
    [[ ! -s /etc/kubernetes/pki/$name.crt || ! -s /etc/kubernetes/pki/$name.key ]] || continue
    phase "reissuing the missing certificate $name"
    rm --force "/etc/kubernetes/pki/$name".{crt,key}
    [[ $name == etcd/* ]] || echo kube-apiserver >>"$restart_mark"
    run_kubeadm init phase certs "${name/\//-}" || explain_kubeadm
  done
  for name in admin controller-manager scheduler; do
    [[ ! -s /etc/kubernetes/$name.conf ]] || continue
    phase "reissuing the missing $name.conf"
    rm --force "/etc/kubernetes/$name.conf"
    [[ $name == admin ]] || echo "kube-$name" >>"$restart_mark"
    run_kubeadm init phase kubeconfig "$name" || explain_kubeadm
  done
}

# Reissues etcd's certificates if their extra SANs changed.
reconcile_etcd_sans() {
  local name record=$state_folder/etcd-cert-sans folder=$state_folder/new-certificates kind=$'\nkind: ClusterConfiguration\n'
  [[ $(cat "$record" 2>/dev/null || true) != "${ETCD_CERT_SANS[*]}" ]] || return 0
  phase "reissuing etcd's certificates with the new SANs"
  put_file "$record" 0600 "(changing)"
  rm --recursive --force "$folder"
  # Generate the files in a temporary folder, so that etcd never finds one missing or half written.
  # A running etcd rereads them for each new connection.
  install -d -m 0700 "$folder" "$folder/etcd"
  ln --symbolic /etc/kubernetes/pki/etcd/ca.{crt,key} "$folder/etcd"
  for name in server peer; do
    CONFIG=${CONFIG/"$kind"/"${kind}certificatesDir: $folder"$'\n'} run_kubeadm init phase certs "etcd-$name" || explain_kubeadm
  done
  mv "$folder"/etcd/{server,peer}.{key,crt} /etc/kubernetes/pki/etcd
  rm --recursive --force "$folder"
  put_file "$record" 0600 "${ETCD_CERT_SANS[*]}"
}

# Whether the API server certificate has the configured SANs. To detect removed SANs, also compares the configured list
# with the previous one in $names_record, if that file exists.
sans_are_current() {
  local name
  [[ ! -e $names_record || $(<"$names_record") == "${CERT_SANS[*]}" ]] || return 1
  for name in "${CERT_SANS[@]}"; do
    x509 "$(name_check "$name")" "$name" -in /etc/kubernetes/pki/apiserver.crt | grep --quiet 'does match' || return 1
  done
}

# name_check NAME: prints the openssl option that checks this SAN. A DNS name must not be passed to `-checkip`, which
# would always report a match.
name_check() {
  if [[ $1 == *:* || $1 =~ ^[0-9.]+$ ]]; then
    echo -checkip
  else
    echo -checkhost
  fi
}

# Whether the desired API server image differs from the installed one.
changes_version() {
  # A missing manifest means that an earlier run was interrupted while restarting the API server.
  # Report no version change, because that run already renewed the certificates.
  [[ -e $manifests/kube-apiserver.yaml ]] || return 1
  [[ $(grep ' image: ' "$manifests/kube-apiserver.yaml") != "$(grep ' image: ' "$described/kube-apiserver.yaml")" ]]
}

# Prints the earliest expiry date of this node's certificates. node.ts parses the output, so do not reword it.
print_certificate_expiry() {
  local file
  for file in $(certificate_files); do
    date --utc --date "$(certificate_of "$file" | x509 -enddate | cut -d= -f2)" +%F
  done | sort | sed --quiet '1s/^/certificates end /p'
}
