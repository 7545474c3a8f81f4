#!/usr/bin/env bash
# From a fresh computer to a running cluster: checks what can be known, prepares what is missing, runs `pulumi up`, and says where
# everything is. Takes --online or --offline, and --reviewed FILE; all other arguments go to `pulumi up`.
set -o errexit -o nounset -o pipefail
# shellcheck source=scripts/prepare.sh
source "$(dirname "${BASH_SOURCE[0]}")/prepare.sh"
# shellcheck source=scripts/checks.sh
source "$scripts/checks.sh"
# shellcheck source=scripts/progress.sh
source "$scripts/progress.sh"
# shellcheck source=scripts/preview.sh
source "$scripts/preview.sh"

main() {
  local flags=() preview=(--skip-preview) reviewed="" plan work
  refuse_stack "$@"
  need_stack_file
  read_arguments "$@"
  "$scripts/install-node-modules.sh"
  use_mirror
  online_or_offline "$@"
  plan=$(missing_work)
  check_first "$plan"
  mapfile -t work < <(work_of "$plan")
  say_source
  if ((${#work[@]} > 0)); then
    say_plan "${work[@]}"
    begin_progress "${work[@]}" cluster
    trap end_progress EXIT
  fi
  use_toolchain
  use_backend
  ensure_stack "$([[ -z $reviewed ]] && echo create || echo find)"
  prepare_platform
  end_progress
  recover
  [[ -z $reviewed ]] || keep_to_review
  ((${#work[@]} == 0)) || say "All software is here. Pulumi makes the cluster now, which takes about 2 min:"
  # A broken rule ends an update where it is found, so it has to be found in a preview.
  if [[ -z $reviewed ]] && has_policies; then preview=(); fi
  on_stack up --yes "${preview[@]}" --suppress-outputs --suppress-progress "${flags[@]}"
  show_page "$(write_files)"
}

# Sets the flags for `pulumi up`, and the file of a review if there is one.
read_arguments() {
  while (($# > 0)); do
    case $1 in
    --online | --offline) ;;
    --reviewed=*) reviewed=${1#*=} ;;
    --reviewed)
      reviewed=${2:-}
      shift $(($# > 1))
      [[ -n $reviewed ]] || refuse "--reviewed takes a file; npm run review -- --save FILE writes one"
      ;;
    *) flags+=("$1") ;;
    esac
    shift
  done
  [[ -n $reviewed ]] || return 0
  [[ -r $reviewed ]] || refuse "--reviewed: $reviewed cannot be read; npm run review -- --save FILE writes one"
  ((${#flags[@]} == 0)) || refuse "with --reviewed, ${flags[0]} is not taken: what was reviewed is the whole update"
}

# Ends here when the update would do anything else than was reviewed.
keep_to_review() {
  review --against "$reviewed"
  say "The update does what was reviewed."
}

# What is not here yet, one piece of work a line.
missing_work() {
  planned_by fill_toolchain
  if [[ $(configured platform local) == local ]]; then
    planned_by fill_mirror "$(kubernetes_version)"
    planned_by "$scripts/machine-image.sh"
  fi
}

say_plan() {
  local megabytes disk minutes
  megabytes=$(cost_of 1 "$@")
  disk=$(cost_of 2 "$@")
  minutes=$((($(cost_of 0 "$@" cluster) + 59) / 60))
  say "This is the first start with this software: it downloads about $(in_gigabytes "$megabytes"), needs up to $(in_gigabytes "$disk") of disk" \
    "and takes about $minutes min. Interrupted, it goes on from where it was. Later starts find the software in $CACHE."
}

in_gigabytes() {
  echo "$((($1 + 50) / 1000)).$((($1 + 50) / 100 % 10)) GB"
}

# show_page OUTPUTS: the update is done, whether this computer can show the nodes or not.
show_page() {
  local folder=.state/$STACK npm=npm
  [[ $organization$STACK == dev ]] || npm="PULUMI_STACK=$organization$STACK npm"
  echo
  "$scripts/kubectl.sh" get nodes || true
  cat <<PAGE

  endpoint    https://$(output_of controlPlaneEndpoint <<<"$1") for the nodes, $(sed --quiet 's/^ *server: //p' "$STATE/kubeconfig") for you
  kubeconfig  $folder/kubeconfig
  look        $npm run kubectl -- get pods --all-namespaces
              $npm run pulumi -- stack output sshCommands
  change      edit Pulumi.$STACK.yaml, $npm run review, then $npm start
  stop        $npm stop
PAGE
}

main "$@"
