#!/usr/bin/env bash
# Provides the TLS client files that etcdctl needs, without leaving them on the machine afterwards.
: "${ETCD_CA:?}" "${ETCD_CERTIFICATE:?}" "${ETCD_KEY:?}"

# Puts the CA, certificate and key in temporary files that are deleted but kept open (/dev/fd/N). Pipes would not work,
# because etcdctl rereads the files for each connection.
open_client_files() {
  local text file descriptor
  client_files=()
  for text in "$ETCD_CA" "$ETCD_CERTIFICATE" "$ETCD_KEY"; do
    file=/run/pulumi-kubeadm-etcd.$$.${#client_files[@]}
    (umask 077 && : >"$file")
    exec {descriptor}<>"$file"
    rm "$file"
    echo "$text" >&"$descriptor"
    client_files+=("/dev/fd/$descriptor")
  done
}

open_client_files
