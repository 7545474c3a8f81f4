#!/usr/bin/env bash
# Installs or upgrades a Helm release. A failed release is not rolled back or uninstalled.
# ARCHIVE is the chart in base64, or empty to download it.
: "${RELEASE:?}" "${NAMESPACE:?}" "${ARCHIVE?}" "${VALUES[@]:?}" "${FLAGS[@]:?}" "${KUBECONFIG_TEXT:?}"

programs=/usr/local/lib/pulumi-kubeadm/helm-$RELEASE
# Helm's home directory is on tmpfs, to keep the kubeconfig off the disk. The kubeconfig cannot be passed through a
# pipe, because Helm reads it more than once.
home=/run/pulumi-kubeadm-helm-$RELEASE

main() {
  local chart=$home/chart.tgz
  NODE=addon-$RELEASE one_at_a_time
  trap 'rm --recursive --force "$programs" "$home"' EXIT
  put_file "$home/kubeconfig" 0600 "$KUBECONFIG_TEXT"
  phase "downloading Helm and the chart"
  # Hold the machine's lock only while place_chart downloads Helm and the chart. The subshell releases the lock on exit.
  (one_at_a_time && place_chart "$chart")
  phase "applying the chart"
  # Delete any pending Helm revision that an interrupted run left behind. Helm refuses to upgrade while one exists.
  kubectl --namespace "$NAMESPACE" delete secrets \
    --selector "owner=helm,name=$RELEASE,status in (pending-install,pending-upgrade,pending-rollback)" >/dev/null
  upgrade "$chart"
}

place_chart() {
  local file
  unpack helm "$programs"
  if [[ -n $ARCHIVE ]]; then
    (umask 077 && base64 --decode <<<"$ARCHIVE" >"$1")
  else
    file=$(get_pinned 0)
    cp "$file" "$1"
  fi
}

upgrade() {
  local index values=()
  for index in "${!VALUES[@]}"; do
    put_file "$home/values-$index.yaml" 0600 "${VALUES[$index]}"
    values+=(--values "$home/values-$index.yaml")
  done
  # Remove the ERR trap, because the Pulumi program reports Helm's errors itself.
  # Discard Helm's stdout, because the chart's NOTES.txt may print secrets.
  trap - ERR
  HOME=$home NO_PROXY="*" no_proxy="*" "$programs/linux-$(architecture)/helm" upgrade "$RELEASE" "$1" --install \
    --kubeconfig "$home/kubeconfig" --namespace "$NAMESPACE" --reset-values "${FLAGS[@]}" "${values[@]}" >/dev/null
}

main "$@" </dev/null
