#!/usr/bin/env bash
# Builds Gateway API's conformance suite, and prints its folder. The subfolder images/ holds the echo server image.
set -o errexit -o nounset -o pipefail
# shellcheck source=offline/go.sh
source "$(dirname "${BASH_SOURCE[0]}")/go.sh"
# shellcheck source=offline/images.sh
source "$here/images.sh"

module=gateway-conformance-1.5.1

main() {
  local suite
  ensure_go
  suite=$products/images-gateway-$({ sums_of "$modules/$module" && cat "$0" "$here/images.sh"; } | sha256sum | head --bytes 12)
  if [[ ! -d $suite ]]; then
    begin_steps
    go_step "Gateway API's conformance suite" "$module" -ldflags "-s -w" . tool
    step_jobs=1 step "packaging the suite and its echo server image" "$suite" make_suite
    wait_for_steps
  fi
  printf '%s\n' "$suite"
}

make_suite() (
  cp --link "${product_of[$module]}/gateway-conformance" .
  install -D "${product_of[$module]}/echo-basic" images/root/echo-basic
  cd images
  layer root
  describe_image echo-basic:built '"Entrypoint":["/echo-basic"],"User":"65532:65532"' "$layer_id"
  printf '[%s]\n' "$entry" >manifest.json
)

main
