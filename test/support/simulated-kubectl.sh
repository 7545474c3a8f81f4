#!/usr/bin/env bash
# kubectl for a simulated cluster, whose objects are files in the current folder. `record` has the data of the ConfigMap
# pulumi-kubeadm-state. `error` fails every call, and `write-error` every claim. `rival` replaces `record` just before a
# claim, as another update would.
refuse() {
  echo "$1" >&2
  exit 1
}

version() {
  cksum <record | cut -d' ' -f1
}

field() {
  sed --quiet "s/.*\"$1\":\"\([^\"]*\)\".*/\1/p" record
}

[[ ! -e error ]] || refuse "$(<error)"
if [[ $* == *" patch "* || $* == *" create "* ]]; then
  [[ ! -e write-error ]] || refuse "$(<write-error)"
  [[ ! -e rival ]] || mv rival record
fi
case $* in
*" apply "*) sed 's/.*"data"://; s/}$//' >record ;;
*" create "*)
  [[ ! -e record ]] || refuse 'error: failed to create configmap: configmaps "pulumi-kubeadm-state" already exists'
  sed --regexp-extended 's/.* claim=(\S+) .* format=(\S+)/{"claim":"\1","format":"\2"}/' <<<"$*" >record
  ;;
*" patch "*)
  [[ $* != *resourceVersion* || $* == *"\"resourceVersion\":\"$(version)\""* ]] ||
    refuse 'Error from server (Conflict): Operation cannot be fulfilled on configmaps "pulumi-kubeadm-state"'
  data=$(sed 's/.*"data":{//; s/}}$//' <<<"$*")
  sed --in-place --regexp-extended "s/\"(claim|format)\":\"[^\"]*\",?//g; s/^\{/{$data,/; s/,\}/}/" record
  ;;
*.data.claim*) [[ ! -e record ]] || echo "$(field serial)/$(field digest)/$(field claim)" ;;
*.data.serial*) [[ ! -e record ]] || field serial ;;
*"--raw /api/v1/nodes") [[ ! -e nodes ]] || cat nodes ;;
*configmap*) [[ ! -e record ]] || printf 'record %s\nversion %s\n' "$(<record)" "$(version)" ;;
*persistentvolumes*) [[ ! -e volume ]] || echo "volume $(<volume)" ;;
esac
