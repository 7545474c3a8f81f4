#!/usr/bin/env bash
# Runs Pulumi on the benchmark's copy of the project, $BENCH_FOLDER. For another commit, $BENCH_COMMIT, it calls the
# prepared Pulumi directly: that commit's own commands would build their own toolchain and machines.
set -o errexit -o nounset -o pipefail

[[ -n $BENCH_COMMIT ]] || exec node "$(dirname "${BASH_SOURCE[0]}")/../../cli/bin.js" --cwd "$BENCH_FOLDER" pulumi "$@"
case $1 in
up | preview) set -- "$@" --skip-plugin-pre-install ;;
stack) [[ $2 != init ]] || set -- "$@" "$PULUMI_STACK" ;;
esac
exec pulumi --cwd "$BENCH_FOLDER" "$@"
