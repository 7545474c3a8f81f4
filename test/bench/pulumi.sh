#!/usr/bin/env bash
# Stands in for scripts/pulumi.sh in the copy of another commit, and runs the pulumi that the bench has prepared.
set -o errexit -o nounset -o pipefail

case $1 in
up | preview) set -- "$@" --skip-plugin-pre-install ;;
stack) [[ $2 != init ]] || set -- "$@" "$PULUMI_STACK" ;;
esac
exec pulumi --cwd "$(dirname "${BASH_SOURCE[0]}")/.." "$@"
