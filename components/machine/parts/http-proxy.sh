#!/usr/bin/env bash
# Sets the configured HTTP proxy for curl and apt-get only.
# The variables are not exported, because kubeadm would copy them, credentials included, into the static pod manifests.
: "${PROXY_URL:?}" "${PROXY_EXCEPTIONS:?}"

through_proxy() {
  http_proxy=$PROXY_URL https_proxy=$PROXY_URL no_proxy=$PROXY_EXCEPTIONS command "$@"
}

# Define each wrapper only if the real command exists. Otherwise the preflight checks would find the wrapper and
# conclude that the command is installed.
if command -v curl >/dev/null; then
  curl() { through_proxy curl "$@"; }
fi
if command -v apt-get >/dev/null; then
  apt-get() { through_proxy apt-get "$@"; }
fi
