#!/usr/bin/env bash
# Shows what the stack's cluster is like, and tells it by the exit code: 0 healthy, 1 something is wrong, 2 not learnt.
# Takes --json, --certificate-days N and --help. Installs nothing and changes nothing but files of .state/<stack>.
exec "$(dirname "${BASH_SOURCE[0]}")/ask-cluster.sh" status "$@"
