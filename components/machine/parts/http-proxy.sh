#!/usr/bin/env bash
# The configured proxy, for the programs that download and for no others.
# kubeadm would copy it into the manifests of pods, with its login.
: "${PROXY_URL:?}" "${PROXY_EXCEPTIONS:?}"

through_proxy() {
  http_proxy=$PROXY_URL https_proxy=$PROXY_URL no_proxy=$PROXY_EXCEPTIONS command "$@"
}

# A function would hide from the checks of a machine that its program is missing.
if command -v curl >/dev/null; then
  curl() { through_proxy curl "$@"; }
fi
if command -v apt-get >/dev/null; then
  apt-get() { through_proxy apt-get "$@"; }
fi
