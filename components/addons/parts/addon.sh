#!/usr/bin/env bash
# Applies an addon's manifest, and backs up manually edited objects before overwriting them.

# apply_addon NAME MANIFEST: applies the manifest. If that would overwrite someone else's changes, it first saves a copy
# of the live objects.
apply_addon() {
  local errors
  errors=$(apply_objects <<<"$2" 2>&1) && return
  if [[ $errors == *"Apply failed with "*" conflict"* ]]; then
    kubectl get --ignore-not-found --output yaml --filename - <<<"$2" | save_edit "$1"
  fi
  apply_objects --force-conflicts <<<"$2"
}
