#!/usr/bin/env bash
# Validates and installs the user's containerd settings, and rolls them back if containerd fails to start.
: "${CONTAINERD_SETTINGS[@]-}" "${CONTAINERD_ENVIRONMENT?}"

# The folder for the user's containerd settings. After a change, the previous folder is kept with the suffix .before,
# for a rollback, until containerd runs with the new settings.
readonly containerd_settings=/etc/containerd/pulumi-kubeadm

place_containerd_settings() {
  local new=$containerd_settings.new index
  rm --recursive --force "$new"
  install --directory "$containerd_settings" "$new"
  for index in "${!CONTAINERD_SETTINGS[@]}"; do
    put_file "$new/$index.toml" 0600 "${CONTAINERD_SETTINGS[index]}"
  done
  [[ -z $CONTAINERD_ENVIRONMENT ]] || put_file "$new/environment" 0600 "$CONTAINERD_ENVIRONMENT"
  [[ ${#CONTAINERD_SETTINGS[@]} == 0 ]] || check_containerd_settings "$new"
  if [[ $(all_settings "$containerd_settings") != "$(all_settings "$new")" ]]; then
    [[ -e $containerd_settings.before ]] || mv "$containerd_settings" "$containerd_settings.before"
    rm --recursive --force "$containerd_settings"
    mv "$new" "$containerd_settings"
  fi
  rm --recursive --force "$new"
}

# check_containerd_settings FOLDER: has containerd validate a temporary config that imports only FOLDER/*.toml. Also
# fails on unknown keys, which containerd only warns about.
check_containerd_settings() {
  local check=/run/pulumi-kubeadm-containerd.toml output
  containerd_config "$1/*.toml" >"$check"
  if ! output=$(containerd --config "$check" config dump 2>&1 >/dev/null) || [[ $output == *"unknown key"* ]]; then
    output=$(grep --invert-match "Configuration migrated" <<<"$output") || true
    fail "containerd rejects the new settings: $output" "the config key containerd has an unknown or invalid setting" \
      "correct the setting, then run \`pulumi up\` again; containerd keeps the previous settings"
  fi
}

all_settings() {
  cat "$1"/*.toml "$1/environment" 2>/dev/null || true
}

explain_containerd() {
  local output
  output=$(journal_tail containerd)
  [[ -e $containerd_settings.before ]] || fail "containerd does not start: $output" "see journalctl -u containerd" "fix the reported error"
  rm --recursive "$containerd_settings"
  mv "$containerd_settings.before" "$containerd_settings"
  systemctl restart containerd || true
  fail "containerd does not start: $output" "probably an invalid setting; the previous settings were restored" \
    "fix the reported error, then run \`pulumi up\` again"
}
