#!/usr/bin/env bash
# Sourced: decides where software comes from, and puts the Pulumi CLI of that choice first on PATH.

scripts=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=scripts/cache.sh
source "$scripts/cache.sh"

# The Pulumi CLI that is downloaded.
pulumi_version=3.259.0

# online_or_offline ARGUMENT...: sets PULUMI_KUBEADM_SOURCE to online (official downloads) or offline (built from package
# registries). --online and --offline decide, then the variable's own value, then whether the official sites answer.
online_or_offline() {
  local argument
  source_reason="as asked"
  for argument in "$@"; do
    case $argument in
    --online | --offline) PULUMI_KUBEADM_SOURCE=${argument#--} ;;
    esac
  done
  [[ -n ${PULUMI_KUBEADM_SOURCE:-} ]] || ask_sites
  if [[ $PULUMI_KUBEADM_SOURCE != @(online|offline) ]]; then
    echo "PULUMI_KUBEADM_SOURCE is \"$PULUMI_KUBEADM_SOURCE\"; it must be online or offline" >&2
    return 1
  fi
  export PULUMI_KUBEADM_SOURCE
}

# A site that only hiccups is asked again, unless what replaces it is here.
ask_sites() {
  local site words again=2
  ! compgen -G "$CACHE/offline/toolchain/*/bin/pulumi" >/dev/null || again=0
  PULUMI_KUBEADM_SOURCE=online source_reason="get.pulumi.com and dl.k8s.io answer"
  for site in "get.pulumi.com/releases/sdk/pulumi-$pulumi_version-checksums.txt" dl.k8s.io/release/stable.txt; do
    if ! words=$(curl --fail --silent --show-error --location --max-time 5 --retry "$again" --output /dev/null "https://$site" 2>&1); then
      # shellcheck disable=SC2034 # Told by say_source.
      PULUMI_KUBEADM_SOURCE=offline source_reason="https://${site%%/*} is not reached (${words##*$'\n'})"
      return
    fi
  done
}

# Gets the Pulumi CLI, and prints its folder.
fill_toolchain() {
  if [[ $PULUMI_KUBEADM_SOURCE == online ]]; then
    "$scripts/download-toolchain.sh"
  else
    "$scripts/../offline/build-toolchain.sh"
  fi
}

# Puts pulumi first on PATH. The CLI fetches official plugins itself; built ones are in $PULUMI_KUBEADM_PLUGINS.
use_toolchain() {
  local bin
  bin=$(fill_toolchain) || return
  if [[ $PULUMI_KUBEADM_SOURCE == offline ]]; then
    PULUMI_KUBEADM_PLUGINS=$(dirname "$bin")/plugins
    export PULUMI_KUBEADM_PLUGINS PULUMI_DISABLE_AUTOMATIC_PLUGIN_ACQUISITION=1
  fi
  export PATH=$bin:$PATH PULUMI_SKIP_UPDATE_CHECK=1
}

# Puts the pulumi first on PATH that an earlier command has made ready, if one has; gets nothing.
use_ready_toolchain() {
  local bin newest=""
  for bin in "$CACHE"/online/pulumi-* "$CACHE"/offline/toolchain/*/bin; do
    if [[ -x $bin/pulumi && (-z $newest || $bin -nt $newest) ]]; then
      newest=$bin
    fi
  done
  export PATH=${newest:+$newest:}$PATH PULUMI_SKIP_UPDATE_CHECK=1
  command -v pulumi >/dev/null
}

# fill_mirror VERSION: adds what a Kubernetes version needs to the mirror, and prints its folder.
fill_mirror() {
  if [[ $PULUMI_KUBEADM_SOURCE == online ]]; then
    "$scripts/download-mirror.sh" "$@"
  else
    "$scripts/../offline/build-mirror.sh" "$@"
  fi
}
