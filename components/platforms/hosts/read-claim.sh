#!/usr/bin/env bash
# Prints the machine id that claim-machine.sh stored on this machine, or nothing if the OS was reinstalled. Read-only.

main() {
  echo "claim:$(sed --quiet 2p /var/lib/pulumi-kubeadm/machine-of 2>/dev/null || true)"
}

main "$@" </dev/null
