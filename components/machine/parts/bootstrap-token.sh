#!/usr/bin/env bash
# Creates bootstrap tokens. The including script must define kubectl.
: "${TOKEN_MINUTES:?}"

# create_token ID SECRET DESCRIPTION [LABEL]: creates a join token that expires after TOKEN_MINUTES.
# LABEL is a label for the token's Secret, in the form "key: value".
create_token() {
  local labels=${4:+$'\n  labels:\n    '$4}
  kubectl apply --server-side --field-manager pulumi-kubeadm --validate=false --filename - >/dev/null <<SECRET
apiVersion: v1
kind: Secret
metadata:
  name: bootstrap-token-$1$labels
  namespace: kube-system
type: bootstrap.kubernetes.io/token
stringData:
  description: "$3"
  token-id: "$1"
  token-secret: "$2"
  expiration: "$(date --utc --date "+$TOKEN_MINUTES minutes" +%FT%TZ)"
  usage-bootstrap-authentication: "true"
  usage-bootstrap-signing: "true"
  auth-extra-groups: system:bootstrappers:kubeadm:default-node-token
SECRET
}
