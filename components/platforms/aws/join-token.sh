#!/usr/bin/env bash
# Writes a new bootstrap token to SSM Parameter Store, where autoscaling nodes read it, and revokes older tokens.
# Several control planes can run this at the same time, because recently created tokens are not revoked.
: "${PARAMETER:?}"

readonly label=pulumi-kubeadm/token
readonly grace_minutes=5

main() {
  local token
  if [[ ! -e /etc/kubernetes/pulumi-kubeadm/member ]]; then
    echo "$NODE: not a control plane yet; retrying every 30 s"
    exit 1
  fi
  phase "publishing a new join token"
  token=$(kubeadm token generate)
  create_token "${token%.*}" "${token#*.}" "machines that join by themselves" "$label: self-join"
  put_parameter "$PARAMETER" "$token" >/dev/null || {
    revoke "bootstrap-token-${token%.*}"
    fail "the token could not be written to the SSM parameter $PARAMETER" "see the response above; the control plane's IAM role lacks permission, or SSM is unreachable" \
      "check that the role allows ssm:PutParameter, and that the SSM endpoint is reachable"
  }
  revoke_earlier
}

kubectl() {
  NO_PROXY="*" no_proxy="*" command kubectl --kubeconfig /etc/kubernetes/admin.conf --namespace kube-system --request-timeout 30s "$@"
}

revoke() {
  kubectl delete secret "$1" --ignore-not-found >/dev/null
}

# Revokes join tokens that are more than $grace_minutes minutes old. A newer token is kept, because another control
# plane may have just created it and be about to publish it.
revoke_earlier() {
  local made name limit
  limit=$(date --date "-$grace_minutes minutes" +%s)
  while read -r made name; do
    [[ -n $name ]] || continue
    (($(date --date "$made" +%s) >= limit)) || revoke "$name"
  done < <(kubectl get secrets --selector "$label=self-join" \
    --output 'jsonpath={range .items[*]}{.metadata.creationTimestamp} {.metadata.name}{"\n"}{end}')
}

main "$@" </dev/null
