#!/usr/bin/env bash
# Stores CLAIM in the cluster, unless another update was faster. The caller reads the cluster to learn which one won.
# RESOURCE_VERSION is that of the ConfigMap when the caller checked it, or empty if there was none.
: "${CLAIM:?}" "${FOLLOWS[@]:?}" "${FORMAT:?}" "${HAS_API:?}" "${RESOURCE_VERSION?}" "${lock_file:?}"

main() {
  local held answer=""
  exec 7>>"$lock_file"
  flock 7
  held=$(held_lock)
  [[ -z $held || " ${FOLLOWS[*]} " == *" $held "* ]] || return 0
  [[ $HAS_API != true ]] || answer=$(write_claim 2>&1) || true
  [[ $answer != *"(Conflict)"* && $answer != *"already exists"* ]] || return 0
  is_control_plane || echo "$CLAIM" >"$lock_file"
}

write_claim() {
  if [[ -z $RESOURCE_VERSION ]]; then
    nearest_kubectl --namespace kube-system create configmap pulumi-kubeadm-state \
      --from-literal "claim=$CLAIM" --from-literal "format=$FORMAT"
  else
    nearest_kubectl --namespace kube-system patch configmap pulumi-kubeadm-state --type merge --patch \
      "{\"metadata\":{\"resourceVersion\":\"$RESOURCE_VERSION\"},\"data\":{\"claim\":\"$CLAIM\",\"format\":\"$FORMAT\"}}"
  fi
}

main "$@" </dev/null
