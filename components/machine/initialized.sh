#!/usr/bin/env bash
# Fails with advice, so that an existing cluster is not initialized a second time.
# It runs only if the resource that initialized the cluster is missing from the Pulumi state.

main() {
  phase "checking whether the Pulumi state records the cluster's initialization"
  fail "the Pulumi state has nodes, but lacks the resource that initialized the cluster" \
    "restoreFrom was reverted after a restore had started, or that resource was deleted from the Pulumi state" \
    "if a restore had started, set restoreFrom to that snapshot again: this resets all machines, and data written after the snapshot is lost; otherwise import a Pulumi state that has the missing resource (docs/tasks/state.md)"
}

main "$@" </dev/null
