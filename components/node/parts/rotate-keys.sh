#!/usr/bin/env bash
# Updates a running node's CAs, keys and certificates for the current phase of a key rotation.
# CA_BUNDLE holds the trusted cluster CA certificates. The first one signs new certificates.
# Before it changes a static pod's files, the script records that the pod needs a restart. If the script is interrupted,
# the next run still restarts the pod.
: "${CA_BUNDLE:?}" "${ROLE:?}" "${FILE_PATHS[@]-}" "${FILE_CONTENTS[@]-}"
: "${log_file?}"

readonly pki=/etc/kubernetes/pki kubelet_client=/var/lib/kubelet/pki/kubelet-client-current.pem

rotate_keys() {
  if [[ $ROLE == control-plane ]]; then
    rotate_control_plane
  else
    ensure_file "$pki/ca.crt" 0644 "$CA_BUNDLE"
  fi
  if ! trusts_bundle kubelet; then
    back_up_kubelet
    embed_bundle kubelet
  fi
  is_signed_by ca "$(kubelet_certificate)" || reissue_kubelet_certificate
}

rotate_control_plane() {
  local name
  if trust_changes; then
    ! has_etcd_ca || snapshot_before key-rotation is_healthy etcd
    mark_all_for_restart
  fi
  place_files
  if has_other_signer; then
    phase "reissuing certificates with the current signing CAs"
    mark_all_for_restart
    run_kubeadm certs renew all || explain_kubeadm
  fi
  # Embed all trusted CAs. When kubeadm creates or renews a kubeconfig, it embeds only the first CA from ca.crt.
  embed_bundle admin
  for name in controller-manager scheduler; do
    trusts_bundle "$name" || mark_all_for_restart
    embed_bundle "$name"
  done
}

# Publishes the trusted CAs in the ConfigMap cluster-info, where joining nodes read them.
# kubeadm's bootstrap-token phase fills that ConfigMap from admin.conf.
publish_authorities() {
  embed_bundle admin
  run_kubeadm init phase bootstrap-token --skip-token-print || explain_kubeadm
}

trust_changes() {
  local index path
  for index in "${!FILE_PATHS[@]}"; do
    path=/etc/kubernetes/${FILE_PATHS[index]}
    [[ $path == "$pki"/*ca.crt || $path == "$pki/sa.pub" ]] || continue
    [[ ! -e $path || $(<"$path") == "${FILE_CONTENTS[index]}" ]] || return 0
  done
  return 1
}

has_other_signer() {
  local file ca
  for file in $(certificate_files); do
    case ${file#"$pki"} in
      /front-proxy*) ca=front-proxy-ca ;;
      /etcd/* | /apiserver-etcd-client.crt) ca=etcd/ca ;;
      *) ca=ca ;;
    esac
    is_signed_by "$ca" "$(certificate_of "$file")" || return 0
  done
  return 1
}

# is_signed_by NAME CERTIFICATE: whether CERTIFICATE (PEM text) was signed by the first CA in the file NAME.crt.
is_signed_by() {
  openssl verify -partial_chain -no_check_time -trusted <(sed '/END CERTIFICATE/q' "$pki/$1.crt") <<<"$2" >/dev/null 2>&1
}

# trusts_bundle NAME: whether the kubeconfig NAME.conf embeds CA_BUNDLE. Also true if the file is missing, because
# reissue_missing_certificates recreates it.
trusts_bundle() {
  [[ ! -s /etc/kubernetes/$1.conf || $(embedded "$1" certificate-authority) == "$CA_BUNDLE" ]]
}

embedded() {
  sed --quiet "s/^ *$2-data: //p" "/etc/kubernetes/$1.conf" | base64 --decode
}

embed_bundle() {
  local file=/etc/kubernetes/$1.conf data
  ! trusts_bundle "$1" || return 0
  data=$(base64 --wrap 0 <<<"$CA_BUNDLE")
  put_file "$file" 0600 "$(sed --regexp-extended "s#certificate-authority(-data)?: .*#certificate-authority-data: $data#" "$file")"
}

kubelet_certificate() {
  embedded kubelet client-certificate | grep . || sed --quiet '/BEGIN CERTIFICATE/,/END CERTIFICATE/p' "$kubelet_client"
}

# Replaces the kubelet's client certificate now. The kubelet's own renewal could be many months away.
reissue_kubelet_certificate() {
  local key request certificate file
  phase "reissuing the kubelet's client certificate"
  key=$(openssl ecparam -name prime256v1 -genkey -noout)
  request=$(openssl req -new -key <(echo "$key") -subj "/O=system:nodes/CN=system:node:$NODE")
  if [[ $ROLE == control-plane ]]; then
    certificate=$(sign_locally "$request")
  else
    certificate=$(request_certificate "$request")
  fi
  is_signed_by ca "$certificate" ||
    fail "the kubelet did not get a certificate from the current signing CA" "no controller manager runs with that CA, or node certificates are not approved automatically" \
      "see \`kubectl get csr\` and \`npm run status\`, then run \`pulumi up\` again"
  back_up_kubelet
  file=${kubelet_client%current.pem}$(date +%F-%H-%M-%S).pem
  put_file "$file" 0600 "$certificate"$'\n'"$key"
  sync "$file"
  ln --symbolic --force "$file" "$kubelet_client"
  sed --in-place --regexp-extended "s#(client-certificate|client-key)-data: .*#\1: $kubelet_client#" /etc/kubernetes/kubelet.conf
}

# Signs a control plane's kubelet CSR with the local CA key. The CSR API is not used, because the active controller
# manager may still sign with the previous CA.
sign_locally() {
  openssl x509 -req -CA "$pki/ca.crt" -CAkey "$pki/ca.key" -set_serial "0x$(openssl rand -hex 16)" -days 365 \
    -extfile <(printf '%s\n' basicConstraints=critical,CA:FALSE keyUsage=critical,digitalSignature extendedKeyUsage=clientAuth) \
    <<<"$1" 2>>"$log_file"
}

# Submits a CertificateSigningRequest and prints the issued certificate, or nothing on a timeout.
request_certificate() {
  wait_for 60 "the API server to accept a certificate request" create_request "$1" || return 0
  wait_for 180 "the kubelet's certificate" issued_certificate "${LAST_SEEN##*$'\n'}" || return 0
  base64 --decode <<<"${LAST_SEEN##*$'\n'}"
}

create_request() {
  as_kubelet create --validate=false --output name --filename - <<REQUEST
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {generateName: rotation-}
spec:
  signerName: kubernetes.io/kube-apiserver-client-kubelet
  usages: [digital signature, client auth]
  request: $(base64 --wrap 0 <<<"$1")
REQUEST
}

issued_certificate() {
  as_kubelet get "$1" --output 'jsonpath={.status.certificate}' | grep .
}

as_kubelet() {
  command kubectl --kubeconfig /etc/kubernetes/kubelet.conf --request-timeout 10s "$@"
}
